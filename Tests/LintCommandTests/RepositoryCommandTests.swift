import TestSupport
import Testing

@testable import LintTestSupport

/// `fmt`, `lsp` and changes in a directory with a settings file.
struct RepositoryCommandTests {
  private static func node(_ id: Int) -> String {
    """
      node {
        name: pve\(id)
        nodeid: \(id)
        quorum_votes: 1
        ring0_addr: 10.0.0.\(id)
      }
    """
  }

  /// A file as Proxmox VE writes it, with a blank line at its end.
  private static let file = """
    nodelist {
    \((1...3).map(node).joined(separator: "\n"))
    }

    quorum {
      provider: corosync_votequorum
    }

    totem {
      cluster_name: farm
      config_version: 3
      secauth: on
      version: 2
    }


    """

  private let bench: LintBench

  init() throws {
    bench = try LintBench()
    try bench.write("a/corosync.conf", Self.file)
    try bench.write(".corosync-edit", "for: proxmox\nindent: 2\nexclude: old\nignore: own-rule\n")
  }

  private func run(_ line: String) throws -> CommandResult {
    try bench.run(line.split(separator: " ").map(String.init))
  }

  @Test func `fmt follows the settings, and skips templates`() throws {
    try bench.write("old/corosync.conf", "totem{\n}")
    for name in ["corosync.conf.j2", "b/corosync.conf"] {
      try bench.write(name, Self.file.replacing(" farm", with: "{{ name }}"))
    }
    let result = try run("fmt --check .")
    #expect(result.status == 0 && result.output == "", "\(result)")
    #expect(try run("fmt --check --indent tab .").lines == ["a/corosync.conf"])
  }

  @Test func `fmt takes named files in their order, even excluded ones`() throws {
    try bench.write("old/corosync.conf", Self.file)
    let check = try run("fmt --check --indent 4 old/corosync.conf ./a/corosync.conf .")
    #expect(check.status == 1 && check.lines == ["old/corosync.conf", "./a/corosync.conf"])
    #expect(try run("fmt --indent 4 old/corosync.conf").status == 0)
    #expect(try bench.text("old/corosync.conf") != Self.file)
  }

  @Test func `wrong settings are reported once, and no directory is formatted`() throws {
    try bench.write("b/corosync.conf", Self.file)
    try bench.write(".corosync-edit", "indent: wide\n")
    let result = try run("fmt --indent 4 .")
    #expect(result.status == 2 && result.errors.ranges(of: "wide").count == 1, "\(result)")
    #expect(try bench.text("a/corosync.conf") == Self.file)
  }

  @Test(arguments: [".corosync-edit", ".corosync-edit.yml"])
  func `a named file follows the valid lines of wrong settings`(name: String) throws {
    try bench.write(name, "severity: loud\nfor: proxmox\nindent: 2\n")
    for line in [
      "fmt --check a/corosync.conf", "convert --output - -f a/corosync.conf",
      "node remove pve3 -y --state-dir state -f a/corosync.conf",
    ] {
      let result = try run(line)
      let warnings = result.errors.ranges(of: /warning: \S*\.corosync-edit/)
      #expect(result.status == 0 && warnings.count == 1, "\(result)")
    }
    #expect(try !bench.text("a/corosync.conf").contains(/pve3|two_node/))
  }

  @Test func `patch makes of the diff what fmt writes`() throws {
    let rough = Self.file.replacing("name: ", with: "name:")
    let contents = [
      "plain": Array(rough.utf8), "with \"blank\" é": Array(rough.utf8),
      "crlf": Array(rough.replacing("\n", with: "\r\n").utf8),
      "mixed": Array(rough.replacing("{\n", with: "{\r\n").utf8),
      "unended": Array(Self.file.utf8.dropLast(2)),
      "latin1": Array(" # a\\b ".utf8) + [0xE9, 0x0A] + Array(rough.utf8),
    ]
    for (name, bytes) in contents { try bench.write("a/\(name)/corosync.conf", bytes) }
    try bench.write("a/target", rough)
    let script = """
      cd "$1"; ln -s target a/link.corosync.conf; cp -a a b
      "$0" fmt b
      (cd a; "$0" fmt --diff . | patch -p0)
      diff -r a b
      """
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let result = try CommandProcess.run(["sh", "-ec", script, program, bench.folder.path])
    #expect(result.status == 0 && result.lines.count == contents.count + 1, "\(result)")
  }

  @Test(arguments: ["indent: 2", "severity: loud\nindent: 2"])
  func `an editor formats by the settings`(settings: String) throws {
    try bench.write(".corosync-edit", settings)
    let uri = #""uri": "file://\#(bench.folder["corosync.conf"])""#
    let text = #""text": "totem {\nversion: 2\n}\n""#
    let calls = [
      #"{"id": 1, "method": "initialize", "params": {"capabilities": {}}}"#,
      #"{"method": "textDocument/didOpen", "params": {"textDocument": {\#(uri), \#(text)}}}"#,
      #"{"id": 2, "method": "textDocument/formatting", "params": {"textDocument": {\#(uri)}}}"#,
    ]
    let input = String(decoding: calls.flatMap { EditorSession.message($0) }, as: UTF8.self)
    #expect(try bench.run(["lsp"], input: input).output.contains(#""newText":"  ""#))
  }

  @Test(arguments: [
    ("for: proxmox", "", false), ("", "--for proxmox", false), ("for: proxmox", "--for pcs", true),
    ("", "", true),
  ]) func `two_node depends on the platform`(settings: String, option: String, isSet: Bool) throws {
    try bench.write(".corosync-edit", settings)
    let result = try run("node remove pve3 -y --state-dir state -f a/corosync.conf \(option)")
    #expect(result.status == 0 && result.errors.contains("add a QDevice") != isSet, "\(result)")
    #expect(try bench.text("a/corosync.conf").contains("two_node") == isSet)
    #expect(!result.errors.contains("pvecm qdevice"))
  }

  @Test(arguments: [
    ("add pve4 --addr 10.0.0.4", "pvecm add MEMBER_MANAGEMENT_IP --nodeid 4 --link0 10.0.0.4"),
    ("add pve4 --addr 10.0.0.4 --dry-run", "--nodeid 4 --link0 10.0.0.4"),
    ("remove pve3", "/etc/pve/nodes/pve3"), ("rename pve3 pve9", "/etc/pve/nodes/pve9"),
  ]) func `the remaining steps are those of Proxmox VE`(line: String, step: String) throws {
    let result = try run("node \(line) -y --state-dir state -f a/corosync.conf")
    #expect(result.status == 0 && result.errors.contains(step), "\(result)")
    #expect(!result.errors.contains(/systemctl (en|dis)able/), "\(result)")
  }

  @Test(arguments: [
    ("link add --addr pve1=10.1.0.1", "such as --addr pve2=ADDRESS"),
    ("link add 0 --network 10.0.0.0/24", "add --if-needed"),
    ("node add pve4 --addr 1=10.1.0.4", "add --addr 0=ADDRESS"),
    ("qdevice remove", "corosync-edit qdevice setup"),
  ]) func `the command adds its option to a refusal`(line: String, advice: String) throws {
    let result = try run("\(line) -y --state-dir state -f a/corosync.conf")
    #expect(result.status == 1 && result.errors.contains(advice), "\(result)")
  }
}
