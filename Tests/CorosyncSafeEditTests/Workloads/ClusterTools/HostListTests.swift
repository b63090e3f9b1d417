import CorosyncConf
import CorosyncStore
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The host lists of csync2 and crmsh, in a cluster of uno, dos and tres.
struct HostListTests {
  private static let path = "/etc/corosync/corosync.conf"
  private static let file = Configuration(Document(Array(TwinBench.old.utf8)))

  /// The files as crmsh writes them.
  private static let ofCrmsh = [
    "etc/csync2/csync2.cfg": """
    group ha_group
    {
    key /etc/csync2/key_hagroup;
    host uno;
    \thost "dos";
    \thost tres;
    include /etc/corosync/corosync.conf;
    include /etc/corosync/authkey;
    }
    """,
    "root/.config/crm/crm.conf": """
    [core]
    debug = false
    hosts = root@arbiter, ann@dos,
    \tann@tres, ann@uno

    [report]
    """,
  ]

  private func read<Value>(_ files: [String: String], with body: (WorkloadFileReader) -> Value)
    throws -> Value
  {
    let folder = try CommandFolder()
    for (path, text) in files {
      try LocalFileSystem().makeFolders(above: FilePath(folder[path]))
      try folder.write(path, text)
    }
    return withExtendedLifetime(folder) { body(WorkloadFileReader(root: folder.path)) }
  }

  private func groups(in files: [String: String]) throws -> [Csync2Group] {
    try read(files) { Csync2Group.all(copying: Self.path, Self.file, on: "server1", in: $0) }
  }

  private func tasks(_ files: [String: String] = ofCrmsh) throws -> HostListTasks {
    try read(files) { HostListTasks(for: Self.file, at: Self.path, in: $0) }
  }

  @Test(arguments: [
    ("include /etc/corosync;", [true]), ("include /etc/*/auth*;", [true]),
    ("include /etc; exclude authkey;", [false]), ("include /**/corosync.conf;", [false]),
    ("include /etc; exclude /etc/corosync;", []), ("include /*/corosync.conf;", []),
    ("include /etc/corosync//;", [true]), ("include /etc; exclude /etc/corosync/;", []),
    ("include %c%/authkey; } prefix c { on www: /srv; on server*: /etc/corosync/; }", [true]),
    ("include %c%; } prefix c { on server1 : /srv; on *: /etc; }", []),
    ("include authkey;", []), ("# include /etc/corosync;\n", []), ("include \"/etc", [true]),
  ])
  func `patterns decide what a group copies`(patterns: String, copiesAuthkey: [Bool]) throws {
    let found = try groups(in: ["etc/csync2.cfg": "group g { host uno; \(patterns)"])
    #expect(found.map(\.copiesAuthkey) == copiesAuthkey)
  }

  @Test func `hosts are read in every notation`() throws {
    let found = try groups(in: [
      "etc/csync2.cfg": """
      group web { host www; include /srv; }
      group ha { host uno dos@dos-1 (tres); # host gone;
        config /etc/more.cfg; include /etc/corosync; }
      """,
      "etc/more.cfg": "host cuatro @ cuatro-1;",
    ])
    #expect(found.map(\.hosts) == [["uno", "dos", "tres", "cuatro"]])
  }

  @Test func `the group of another cluster is ignored`() throws {
    let text = ["alpha beta", "SERVER1 server2"].map { "group { host \($0); include /etc; }" }
    let found = try groups(in: ["etc/csync2.cfg": text.joined()])
    #expect(found.map(\.hosts) == [["SERVER1", "server2"]])
  }

  @Test func `a file at both paths counts once`() throws {
    var files = Self.ofCrmsh
    files["etc/csync2.cfg"] = files["etc/csync2/csync2.cfg"]
    #expect(try groups(in: files).map(\.path) == ["/etc/csync2/csync2.cfg"])
  }

  @Test func `a new node is added to both lists`() throws {
    let tasks = try tasks().afterAdding("cuatro")
    try #require(tasks.count == 3)
    #expect(tasks[0] == #"add "host cuatro;" to /etc/csync2/csync2.cfg on every node"#)
    #expect(tasks[1].contains("/etc/csync2/key_hagroup"))
    #expect(tasks[2].hasSuffix("hosts 'root@arbiter, ann@dos, ann@tres, ann@uno, ann@cuatro'"))
  }

  @Test func `a replaced machine only needs csync2`() throws {
    let tasks = try tasks().afterAdding("tres")
    #expect(tasks.count == 1 && tasks[0].hasPrefix("install csync2 on tres"))
  }

  @Test func `a removed node is taken out of both lists`() throws {
    let tasks = try tasks().afterRemoving(Self.file.nodes.filter { $0.label == "tres" })
    try #require(tasks.count == 2)
    #expect(tasks[0].hasPrefix(#"remove "host tres;" from /etc/csync2/csync2.cfg"#))
    #expect(tasks[1].hasSuffix("hosts 'root@arbiter, ann@dos, ann@uno'"))
  }

  @Test func `a renamed node is renamed in both lists`() throws {
    let tasks = try tasks().afterRenaming("dos", to: "zwei")
    try #require(tasks.count == 2)
    #expect(tasks[0].hasPrefix(#"replace "host dos;" with "host zwei;" in "#))
    #expect(tasks[1].hasSuffix("hosts 'root@arbiter, ann@zwei, ann@tres, ann@uno'"))
  }

  @Test func `without these tools nothing is left to do`() throws {
    #expect(try tasks([:]).afterAdding("cuatro") == [])
  }

  @Test func `a host is known by its machine's name, in any case and domain`() throws {
    let nodes = try #require(NodeHosts(of: Self.file, hostNames: ["dos": "server2"]))
    let hosts = ["UNO.example.org", "server2", "cuatro"]
    #expect(nodes.strangers(among: hosts) == ["cuatro"] && nodes.missing(from: hosts) == ["tres"])
  }
}
