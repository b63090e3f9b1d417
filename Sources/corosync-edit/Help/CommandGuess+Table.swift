import CorosyncConf
import CorosyncSafeEdit

/// Everyday words, and the verbs of `pvecm`, `pcs cluster` and `pcs quorum`.
///
/// The first argument of each guess lists what the user may type. Commas separate the spellings,
/// and `a|b c` stands for `a c` and `b c`. The closure gets the other ``GuessedArguments``. It
/// returns the command to run if the guess has a purpose (`to:`), and otherwise the whole hints.
/// `onCluster(word)` is `[word]`, or empty if the command line is only about a file.
extension CommandGuess {
  static let all = general + ofNodes + ofLinks + ofQuorum

  static let waysToCheck = [
    "to check a file: corosync-edit lint FILE", "to check the cluster: corosync-edit verify",
    "to check a change: add --dry-run",
  ]

  private static let comparisonWithRunning =
    "to compare the file with what corosync has loaded: corosync-edit diff running"

  private static let remove = "remove|delete|del|rm|drop"
  private static let change = "update|change|edit|modify"
  private static let link = "link|links|ring|network"

  /// Commands, each followed by an option that people expect, or by the parser's complaint.
  static let ofArguments: [CommandGuess] = [
    CommandGuess(
      "node add --link0|--link1|--ring0_addr|--ring1_addr", to: "add a node", run: nodeAddition),
    CommandGuess("doctor|status|verify --node", to: "examine one node") { "doctor \($0.node)" },
    CommandGuess("link move --to") { [moveOfLink($0)] },
    CommandGuess("restart --rolling", to: "restart one node at a time") { _ in "restart" },
    CommandGuess("restart unexpected argument|arguments") {
      [
        hint(to: "restart all nodes, one at a time", run: "restart", $0),
        "if corosync is stopped or stuck on one node: corosync-edit doctor \($0.node)",
      ]
    },
    CommandGuess("apply missing expected argument") {
      // --file names the file that is replaced, which people take for the new one.
      let command: ShellCommand = "corosync-edit apply \($0.withFileAsArgument)"
      return ["give the new file as an argument, without an option: \(command)"]
    },
    CommandGuess("edit unexpected argument|arguments") { _ in
      [
        "to edit the live file, or to continue a saved edit: corosync-edit edit",
        "to edit another file: corosync-edit edit --file FILE",
      ]
    },
    CommandGuess("report --output|-o") { _ in
      ["to write the page: corosync-edit report --html FILE"]
    },
    CommandGuess("get|show --running|--runtime|--live") { _ in [comparisonWithRunning] },
    CommandGuess("rollback|restore --to") { _ in
      [
        "to undo a change, find its number with \"corosync-edit history\", and run: corosync-edit restore NUMBER"
      ]
    },
    CommandGuess("diff missing expected argument") { _ in
      [comparisonWithRunning, "to preview a new file: corosync-edit diff FILE"]
    },
    CommandGuess("node replace unexpected argument|arguments") {
      if $0.hasAddresses {
        let command: ShellCommand = "node replace \($0.node) \($0.addressesOfNewNode)"
        return [hint(to: "give the new machine's addresses", run: command, $0)]
      }
      return [
        "if the new machine keeps the node's name: corosync-edit node replace NODE",
        #"if it has another name, use "node add" for it, and "node remove" for the old node"#,
      ]
    },
    CommandGuess("qdevice add missing expected argument --algorithm") {
      let choice =
        "add --algorithm ffsplit for an even number of nodes, or --algorithm lms for an odd one"
      // For a file alone, "setup" is no alternative.
      guard let setup = $0.onCluster("setup").first else { return [choice] }
      // "setup" makes its own restart and steps, and refuses the options for them.
      let arguments = $0.typed.filter {
        !["--restart", "--in-steps", "--one-step-at-a-time"].contains($0)
      }
      let command: ShellCommand = "corosync-edit qdevice \(setup) \(arguments)"
      return [choice, "to set up its certificates and service too: \(command)"]
    },
  ]

  private static func nodeAddition(_ given: GuessedArguments) -> ShellCommand {
    "node add \(given.node) \(given.addressesOfNewNode + given.onCluster("--start"))"
  }

  private static let general: [CommandGuess] = [
    CommandGuess("check|validate|test|verify") { _ in waysToCheck },
    CommandGuess("plan|preview") { _ in
      [
        "to preview a change, add --dry-run: corosync-edit set totem.token 5000 --dry-run",
        "to preview a new file: corosync-edit diff FILE",
      ]
    },
    CommandGuess("cluster|pvecm|pcs|crm") { _ in
      [
        "to show the state of the cluster: corosync-edit status",
        "to list the commands: corosync-edit --help",
      ]
    },
    CommandGuess("cluster rename, pcs|crm cluster rename, rename-cluster", to: "rename the cluster")
    {
      "set totem.cluster_name \([$0.newName] + $0.onCluster("--restart"))"
    },
    CommandGuess("init|new|setup|create") { _ in
      ["to create a cluster: corosync-edit create NAME --node NAME=ADDRESS"]
    },
    CommandGuess("version") { _ in ["to print the version: corosync-edit --version"] },
    CommandGuess("undo|revert", to: "undo the last change") { _ in "restore last" },
    CommandGuess("config|corosync|cat|dump", to: "show the configuration") { _ in "show" },
    CommandGuess("config set|\(change)", to: "change a setting") { _ in "set KEY VALUE" },
    CommandGuess("reset|clear|default", to: "give a key its default") { "unset \($0.key)" },
    CommandGuess("log", to: "list the changes") { _ in "history" },
    CommandGuess("logs|events|why", to: "list past incidents") { _ in "doctor --since 12h" },
    CommandGuess("backup|backups|snapshot", to: "list the backups, which every change makes") { _ in
      "history"
    },
    CommandGuess("fix|repair|diagnose", to: "find faults and their repair") { _ in "doctor" },
    CommandGuess("sync", to: "give all nodes the same file") { _ in "sync" },
    CommandGuess("reload", to: "reload the file") { _ in "reload" },
    CommandGuess("keygen|authkey, key new|generate|\(change)", to: "replace the key") { _ in
      "key renew"
    },
    // The argument could be a key or a link as well as a node.
    CommandGuess("delete|del|rm") { _ in
      [#"say what to remove: "node remove NODE", "link remove LINK" or "unset KEY""#]
    },
  ]

  private static let ofNodes: [CommandGuess] = [
    CommandGuess(
      "addnode|add-node, node|nodes add|join|new|create", to: "add a node", run: nodeAddition),
    // The argument of such a command is a member, not the new node.
    CommandGuess("join, pvecm add", to: "add a node, run on a member") {
      "node add NODE \(["--addr", "ADDRESS"] + $0.onCluster("--start"))"
    },
    CommandGuess("delnode|remove-node, node|nodes leave|\(remove)", to: "remove a node") {
      // Proxmox VE expects the node to be powered off, and refuses --stop without --with-files.
      let stop = Invocation.machine.separatesNodes(path: nil) ? [] : $0.onCluster("--stop")
      return "node remove \([$0.node] + stop)"
    },
    CommandGuess("set-ip|change-ip, node set|move|ip|addr|address|set-ip|renumber|\(change)") {
      let move: ShellCommand = "link move \($0.linkOfNode) \($0.addressesOfNodes)"
      let address = hint(to: "change a node's address", run: move, $0)
      if $0.hasAddresses { return [address] }
      return [
        address, hint(to: "change its votes", run: "quorum set --votes \($0.node)=VOTES", $0),
      ]
    },
  ]

  private static let ofLinks: [CommandGuess] = [
    CommandGuess("\(link) test|check|ping") { given in
      if given.hasAddresses { return [testOfNewLink(given)] }
      return [testOfNewLink(given), hint(to: "measure the running links", run: "doctor", given)]
    },
    CommandGuess("addlink|add-link, \(link) add|new|create", to: "add a link") {
      "link add \([$0.givenLink].compactMap(\.self) + $0.addressesOfLink)"
    },
    CommandGuess("\(link) \(remove)", to: "remove a link") { "link remove \($0.link)" },
    CommandGuess("migrate|renumber, \(link) move|migrate|renumber|replace") { [moveOfLink($0)] },
    CommandGuess("prefer, \(link) prefer|priority|primary|switch") { [priorityOfLink($0)] },
    CommandGuess("\(link) disable|down|standby|drain") { _ in
      [
        "to move the traffic away, give another link the highest priority: corosync-edit link set OTHER --priority PRIORITY"
      ]
    },
    CommandGuess("\(link) \(change)") { given in
      given.hasAddresses ? [moveOfLink(given)] : [priorityOfLink(given), moveOfLink(given)]
    },
  ]

  static func moveOfLink(_ given: GuessedArguments) -> String {
    hint(
      to: "change a link's addresses", run: "link move \(given.link) \(given.addressesOfLink)",
      given)
  }

  private static func testOfNewLink(_ given: GuessedArguments) -> String {
    let dryRun = given.keptOptions.contains("--dry-run") ? [] : ["--dry-run"]
    return hint(
      to: "test a new network without changing anything",
      run: "link add \(given.addressesOfLink + dryRun)", given)
  }

  private static func priorityOfLink(_ given: GuessedArguments) -> String {
    hint(
      to: "prefer a link, give it the highest priority",
      run: "link set \(given.link) --priority \(given.priority)", given)
  }

  private static let ofQuorum: [CommandGuess] = [
    CommandGuess("votes", to: "change a node's votes") { _ in "quorum set --votes NODE=VOTES" },
    CommandGuess("quorum \(change)", to: "change quorum options") { "quorum set \($0.settings)" },
    CommandGuess("quorum test|check", to: "simulate failures") { _ in "quorum simulate" },
    CommandGuess("expected, quorum expected-votes", to: "set the expected votes") {
      "quorum expected \($0.votes)"
    },
    CommandGuess(ofDevice("add|setup|create"), to: "add a quorum device") {
      let verb = $0.onCluster("setup").first ?? "add"
      return "qdevice \(verb) \([$0.host] + $0.deviceOptions)"
    },
    CommandGuess(ofDevice(remove), to: "remove the quorum device") {
      "qdevice \(["remove"] + $0.onCluster("--with-service"))"
    },
    CommandGuess(ofDevice(change)) { _ in
      ["to change the quorum device, see: corosync-edit qdevice set --help"]
    },
  ]

  private static func ofDevice(_ verbs: String) -> String {
    "qdevice|device \(verbs), quorum device \(verbs)"
  }
}
