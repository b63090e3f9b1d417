import TestSupport
import Testing

@Suite struct UnknownSSHNodeTests {
  @Test(arguments: [["set", "totem.token", "5000", "--dry-run"], ["status"]])
  func `a name that is no node gets a warning`(command: [String]) throws {
    let bench = try CommandBench()
    let words = try bench.words(command + ["--ssh", "ssh -o Foo=no"])
    let result = try CommandProcess.run(words, environment: bench.environment)
    let warning = """
      warning: --ssh: there is no node "ssh -o Foo"
        hint: in --ssh NODE=[USER@]HOST[:PORT], NODE is uno or dos

      """
    #expect(result.status == 0 && result.errors.hasPrefix(warning), "\(result)")
  }

  @Test func `nodeids and new nodes are known`() throws {
    let bench = try CommandBench()
    let added = try bench.run(
      "node", "add", "tres", "--addr", "10.0.0.3", "--dry-run", "--ssh", "tres=a", "--ssh", "2=b")
    #expect(added.status == 0 && !added.errors.contains("--ssh"), "\(added)")
    let candidate = try bench.folder.write(
      "new.conf", CommandBench.content("name: dos", "name: two"))
    let applied = try bench.run("apply", candidate, "--dry-run", "--ssh", "two=a")
    #expect(applied.status == 0 && !applied.errors.contains("--ssh"), "\(applied)")
  }

  @Test func `create knows the nodes in its arguments`() throws {
    let result = try runProgram([
      "create", "demo", "--node", "uno=10.0.0.1", "--ssh", "uno=a", "--ssh", "dos=b",
    ])
    let warnings = result.errors.split(separator: "\n").filter { $0.hasPrefix("warning: --ssh") }
    #expect(warnings == ["warning: --ssh: there is no node \"dos\""], "\(result)")
  }
}
