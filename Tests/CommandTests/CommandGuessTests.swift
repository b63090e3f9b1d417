import TestSupport
import Testing

struct CommandGuessTests {
  private func run(_ line: String) throws -> CommandResult {
    try runProgram(line.split(separator: " ").map(String.init))
  }

  @Test(arguments: [
    ("node set dos ring1_addr 10.1.0.22", "link move 1 --addr dos=10.1.0.22"),
    ("node move dos --addr 10.0.0.22", "link move 0 --addr dos=10.0.0.22"),
    ("node move dos 10.0.0.22/24", "link move 0 --addr dos=ADDRESS"),
    ("delnode tres", "node remove tres --stop"),
    ("pcs cluster node delete tres --dry-run", "node remove tres --stop --dry-run"),
    ("delete node tres --file a.conf", "node remove tres --file a.conf"),
    ("node delete tres -f a.conf", "node remove tres --file a.conf"),
    ("node delete tres --here --no-reload", "node remove tres --here --no-reload"),
    ("link rm 1 -o new.conf", "link remove 1 --output new.conf"),
    ("link rm 1 --confirm-within 60s", "link remove 1 --confirm-within 60s"),
    ("node set dos link 1 10.1.0.22", "link move 1 --addr dos=10.1.0.22"),
    ("link edit 1 10.1.0.0/24 a=10.1.0.9", "link move 1 --network 10.1.0.0/24 --addr a=10.1.0.9"),
    ("node rm dos tres", "node remove NODE --stop"),
    ("addnode cuatro --link0 10.0.0.4", "node add cuatro --addr 0=10.0.0.4 --start"),
    ("node add cuatro 10.0.0.4", "node add cuatro --addr 10.0.0.4"),
    ("node replace tres 10.0.0.33", "node replace tres --addr 10.0.0.33"),
    ("node add cuatro=10.0.0.4", "node add cuatro --addr 10.0.0.4"),
    ("link add 1 10.1.0.0/24 --dry-run", "link add 1 --network 10.1.0.0/24 --dry-run"),
    ("link add a=10.1.0.1 b=10.1.0.2", "link add --addr a=10.1.0.1 --addr b=10.1.0.2"),
    ("create demo a=10.0.0.1,10.1.0.1", "create demo --node a=10.0.0.1,10.1.0.1"),
    ("link update 0 dos=10.0.0.22", "link move 0 --addr dos=10.0.0.22"),
    ("link set 0 --network 10.1.0.0/24", "link move 0 --network 10.1.0.0/24"),
    ("link prefer 1", "link set 1 --priority PRIORITY"), ("rm link 1", "link remove 1"),
    ("link move 10.1.0.0/24", "link move LINK --network 10.1.0.0/24"),
    ("add link 2 10.1.0.0/24", "link add 2 --network 10.1.0.0/24"),
    ("pvecm add 10.0.0.1", "node add NODE --addr ADDRESS --start"),
    ("node add cuatro --link0 10.0.0.4", "node add cuatro --addr 0=10.0.0.4 --start"),
    ("report --output page.html", "report --html FILE"),
    ("doctor --node tres", "doctor tres"), ("restart --rolling --dry-run", "restart --dry-run"),
    ("rollback --to 3", "restore NUMBER"), ("get totem.token --runtime", "diff running"),
    ("reset totem.token", "unset totem.token"), ("keygen", "key renew"),
    ("link move 0 --to 10.1.0.0/24", "link move 0 --network 10.1.0.0/24"),
    ("link rm 1 -n", "link remove 1 --dry-run"),
    ("link disable 0", "link set OTHER --priority PRIORITY"),
    ("backup", "history"), ("votes tres 2", "quorum set --votes NODE=VOTES"),
    ("link test 10.1.0.0/24", "link add --network 10.1.0.0/24 --dry-run"),
    ("apply -f new.conf --yes", "apply new.conf --yes"), ("apply --yes", "apply FILE --yes"),
    ("help totem.token", "explain totem.token"), ("help undo", "restore last"),
    ("help link-quality", "explain link-quality"),
    ("cluster rename farm", "set totem.cluster_name farm --restart"),
    ("pcs cluster rename farm -f a.conf", "set totem.cluster_name farm --file a.conf"),
    ("pvecm expected 1", "quorum expected 1"),
    ("quorum update wait_for_all=1", "quorum set wait_for_all=1"),
    ("quorum device add model net host=qnetd algorithm=lms", "qdevice setup qnetd --algorithm lms"),
    ("quorum device add host=qnetd tie_breaker=2", "qdevice setup qnetd --tie-breaker 2"),
  ])
  func `a wrong guess gets one command`(guess: String, command: String) throws {
    let result = try run(guess)
    #expect(result.status == 64 && result.errors.ranges(of: "hint:").count == 1, "\(result)")
    #expect(result.errors.hasSuffix(": corosync-edit \(command)\n"), "\(result)")
  }

  @Test(arguments: [
    ("nodes", "node list"), ("pvecm nodes", "node list"), ("links", "link list"),
    ("link status", "link list"), ("qdevice status", "qdevice show"), ("votes", "quorum show"),
    ("cluster status", "status"),
    ("key rotate", "key renew"), ("pcs status", "status"), ("help nodes", "node list"),
  ])
  func `a word with one meaning runs its command`(alias: String, command: String) throws {
    let result = try run("\(alias) --help")
    #expect(result.status == 0 && result.output.contains("corosync-edit \(command) "), "\(result)")
  }

  @Test(arguments: [
    ("diff", "corosync-edit diff running\n"),
    ("link test", "corosync-edit doctor\n"), ("link test", "--network NETWORK --dry-run\n"),
    ("restart tres", "corosync-edit restart\n"), ("restart tres", "corosync-edit doctor tres\n"),
    ("help lnik", #"did you mean "link""#), ("help link mvoe", #"did you mean "link move""#),
    ("edit corosync.conf", "corosync-edit edit --file FILE\n"),
    ("node replace tres cuatro", #""node add" for it"#),
    ("qdevice add qnetd --dry-run", "corosync-edit qdevice setup qnetd --dry-run\n"),
    ("node replace tres with cuatro", #""node add" for it"#),
    ("qdevice add qnetd --tls off", "corosync-edit qdevice setup qnetd --tls off\n"),
    ("qdevice add qnetd --restart", "corosync-edit qdevice setup qnetd\n"),
    ("qdevice add qnetd --file a.conf", "--algorithm ffsplit for an even number"),
  ])
  func `a missing or extra argument gets the choices`(guess: String, choice: String) throws {
    let result = try run(guess)
    #expect(result.status == 64 && result.errors.contains(choice), "\(result)")
  }

  @Test func `a list in one --addr is spelled out`() throws {
    let result = try run("link add --addr a=10.1.0.1,b=10.1.0.2")
    #expect(result.errors.contains("--addr a=10.1.0.1 --addr b=10.1.0.2"), "\(result)")
  }

  @Test func `the suggestion for a node's address changes that address`() throws {
    let folder = try CommandFolder()
    try folder.write("a.conf", goodFile)
    let name = try #require(goodFile.firstMatch(of: /\sname: (\S+)/)).1
    let guess = try run("node set \(name) ip 10.0.0.22 --file \(folder["a.conf"]) --output -")
    let command = try #require(guess.errors.firstMatch(of: /corosync-edit (.*)/)).1
    let result = try run(String(command))
    #expect(result.status == 0 && result.output.contains("ring0_addr: 10.0.0.22"), "\(result)")
    #expect(try run("node --help").output.contains("link move 0 --addr"))
  }

  @Test(
    arguments: [
      ("confirm --all", nil), ("restart -n", "--dry-run"), ("lint --force x", nil),
      ("status --fix", nil),
      ("set totem.token 1 --dryrun", "--dry-run"), ("link add --subnet 10.1.0.0/24", "--network"),
    ] as [(String, String?)])
  func `only an option with the same meaning is suggested`(line: String, meant: String?) throws {
    let result = try run(line)
    let suggestion = result.errors.firstMatch(of: /id you mean '?([a-z-]+)/).map { String($0.1) }
    #expect(result.status == 64 && suggestion == meant, "\(result)")
  }

  @Test(arguments: ["delete totem.key Zq8Xw3Kp9Lm2", "quorum update key=Zq8Xw3Kp9Lm2"])
  func `no suggestion repeats a secret`(line: String) throws {
    let result = try run(line)
    #expect(result.status == 64 && !result.errors.contains("Zq8X"), "\(result)")
  }
}
