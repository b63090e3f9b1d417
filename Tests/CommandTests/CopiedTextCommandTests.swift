import TestSupport
import Testing

/// Commands on a file that was saved or copied in a form that corosync can't read.
@Suite struct CopiedTextCommandTests {
  @Test(arguments: [
    "get totem.token", "fmt", "show", "convert", "draw --offline", "quorum simulate", "cmap",
    "link list", "node list",
  ]) func nameLineAndCauseAndWriteNothing(_ command: String) throws {
    let folder = try CommandFolder()
    let file = try folder.write("corosync.conf", goodFile.replacing("\n", with: "\r"))
    let before = try CommandFile.identity(of: file)
    let words = command.split(separator: " ").map(String.init)
    let result = try CommandBench().runBare(arguments: words + ["--file", file])
    #expect(result.status == 1, "\(result)")
    #expect(result.errors.contains("\(file):1:1: "), "\(result)")
    #expect(result.errors.contains("carriage returns"), "\(result)")
    #expect(try CommandFile.identity(of: file) == before)
  }

  @Test(arguments: [
    (" {", "\u{A0}{", "invisible-character"), (" {", "&nbsp;{", "html-code"),
    ("{", "\u{FF5B}", "character-look-alike"), ("\n", "<br>\n", "html-code"),
  ]) func garbledTextIsNotOfAnotherProgram(old: String, new: String, rule: String) throws {
    let text = goodFile.replacing(old, with: new)
    let bench = try CommandBench(text)
    for words in [["get", "totem.version", "--file"], ["fmt"], ["lint"], ["show"]] {
      let result = try bench.runBare(arguments: words + [bench.live])
      let all = result.output + result.errors
      #expect(result.status == 1 && all.contains("[\(rule)]"), "\(result)")
      #expect(!all.contains("not a corosync configuration"), "\(result)")
    }
    #expect(try bench.text() == text)
  }

  /// A change would add a second section `totem`.
  @Test(arguments: ["\u{A0}{", "&nbsp;{", " \u{FF5B}"])
  func aFileWithGarbledSectionsIsNotChanged(brace: String) throws {
    let text = goodFile.replacing(" {", with: brace)
    let bench = try CommandBench(text)
    #expect(try bench.run("set", "totem.token", "5000", "--yes").status == 1)
    #expect(try bench.text() == text)
  }
}
