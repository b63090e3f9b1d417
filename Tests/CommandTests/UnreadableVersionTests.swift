import TestSupport
import Testing

/// Commands on a file whose `config_version` has a comment, which corosync reads as its value.
@Suite struct UnreadableVersionTests {
  private static let content = CommandBench.content("config_version: 7", "config_version: 7 # new")

  let bench: CommandBench

  init() throws { bench = try CommandBench(Self.content) }

  @Test(arguments: ["set totem.token 5000", "unset totem.config_version"])
  func `a change is refused, and the error names the line`(command: String) throws {
    let words = try bench.words(command.split(separator: " ").map(String.init) + ["--yes"])
    let result = try CommandProcess.run(words, environment: bench.environment)
    #expect(result.status == 1 && result.errors.contains("config_version in line 6"), "\(result)")
    #expect(try bench.text() == Self.content)
  }

  @Test func `a conversion is refused too`() throws {
    let old = try CommandBench(Self.content.replacing("transport: knet", with: "transport: udpu"))
    let result = try old.run("convert")
    #expect(result.status == 1 && result.errors.contains("line 6"), "\(result)")
  }

  @Test func `a file that corrects the line gets a higher version`() throws {
    let corrected = try bench.folder.write("new.conf", CommandBench.content)
    let result = try bench.run("apply", corrected, "--yes")
    #expect(result.status == 0, "\(result)")
    #expect(try bench.text().contains("config_version: 8\n"))
  }

  @Test func `a change works after the line is corrected as advised`() throws {
    let corrected = CommandBench.content("config_version: 7", "# new\n    config_version: 7")
    try CommandFile.write(Array(corrected.utf8), to: bench.live)
    #expect(try bench.run("set", "totem.token", "5000", "--yes").status == 0)
    #expect(try bench.text().contains("config_version: 8\n"))
  }
}
