import TestSupport
import Testing

/// The copies that `edit` keeps.
@Suite struct KeptCopyTests {
  private let bench: CommandBench

  init() throws { bench = try CommandBench() }

  private func edit(_ script: String, _ option: String) throws -> CommandResult {
    try bench.run("edit", option, environment: ["EDITOR": "sed -i -e \(script)"])
  }

  private func linesInStatus() throws -> [String] {
    try bench.run("status").lines.filter { $0.contains("/candidates/") }
  }

  private func copies() throws -> [String] {
    try CommandFile.names(in: "\(bench.state)/candidates")
  }

  @Test func `the refused copy of an earlier release can be corrected and applied`() throws {
    let place = Repository.path("Tests/Records/6/kept-copy")
    let bench = try CommandBench(CommandFile.text("\(place)/corosync.conf"))
    try #require(try CommandProcess.run(["cp", "-r", "\(place)/state", bench.state]).status == 0)
    try #require(try CommandProcess.run(["chmod", "-R", "go=", bench.state]).status == 0)
    let name = try #require(try CommandFile.names(in: "\(bench.state)/candidates").first)
    let folder = "state/candidates/\(name)"
    #expect(try CommandFile.text(bench.folder["\(folder)/.live"]) == "/etc/corosync/corosync.conf")
    try bench.folder.write("\(folder)/.live", bench.live)
    let copy = bench.folder["\(folder)/corosync.conf"]
    #expect(try bench.run("status").output.contains("was refused, and is saved in: \(copy)"))

    #expect(try bench.run("set", "totem.token", "5000", "--yes").status == 0)
    let base = try CommandFile.text("\(copy).base")
    try bench.folder.write("\(folder)/corosync.conf", base.replacing("hires", with: "on"))
    #expect(try bench.run("apply", "--merge", copy, "--yes").status == 0)
    #expect(try bench.text().contains("token: 5000") && bench.text().contains("timestamp: on"))
  }

  @Test func `a copy takes one line, and is dropped once its changes are live`() throws {
    #expect(try edit("s/3000/5000/", "--dry-run").status == 0)
    #expect(try linesInStatus().count == 1)
    #expect(try bench.run("set", "totem.join", "60", "--yes").status == 0)
    #expect(try linesInStatus().count == 1)
    #expect(try bench.run("set", "totem.token", "5000", "--yes").status == 0)
    #expect(try linesInStatus().isEmpty && copies().isEmpty)
  }

  @Test(arguments: ["s/3000/5000/ -e 1i#why", "'s/^    version/version/'"])
  func `a copy stays if the file lacks some of its text`(script: String) throws {
    #expect(try edit(script, "--dry-run").status == 0)
    #expect(try bench.run("set", "totem.token", "5000", "--yes").status == 0)
    #expect(try linesInStatus().count == 1 && copies().count == 1)
  }

  @Test func `a copy that is being edited stays when it is applied`() throws {
    #expect(try edit("s/3000/5000/", "--dry-run").status == 0)
    let folder = try "\(bench.state)/candidates/\(#require(copies().first))"
    let copy = try #require(linesInStatus().first?.split(separator: " ").last)
    // A running `edit` holds this lock.
    let apply = try ["flock", folder, CommandProcess.path(ofProduct: "corosync-edit"), "apply"]
    let options = ["--yes", "--file", bench.live, "--state-dir", bench.state]
    let result = try CommandProcess.run(apply + [String(copy)] + options)
    #expect(result.status == 0, "\(result)")
    #expect(try CommandFile.text(String(copy)).contains("token: 5000"))
  }

  @Test func `a refused copy is advised only after it was corrected`() throws {
    #expect(try edit("s/3000/many/", "--yes").status == 1)
    let line = try #require(try linesInStatus().first)
    #expect(line.hasPrefix("an earlier edit was refused") && !line.contains("apply"), "\(line)")
    let path = try #require(line.split(separator: " ").last)
    #expect(try CommandProcess.run(["sed", "-i", "s/many/4000/", String(path)]).status == 0)
    #expect(try linesInStatus().first?.contains("corosync-edit apply") == true)
  }
}
