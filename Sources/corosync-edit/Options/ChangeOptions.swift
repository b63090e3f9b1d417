import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// The options of all commands that change the file.
struct AllChangeOptions: ParsableArguments {
  @OptionGroup var files: TargetFileOptions
  @OptionGroup var change: ChangeOptions
  @OptionGroup var output: OutputOptions
}

protocol ChangingCommand: CommandWithOutputOptions, CommandWithSSH, CommandWithTargetFile {
  var options: AllChangeOptions { get }
}

extension ChangingCommand {
  var files: TargetFileOptions { options.files }
  var change: ChangeOptions { options.change }
  var output: OutputOptions { options.output }
}

struct ChangeOptions: ParsableArguments {
  @Flag(help: "Check everything and show what would happen; change nothing.")
  var dryRun = false

  @Flag(name: .shortAndLong, help: "Don't ask before writing.")
  var yes = false

  @Flag(help: "Write the file, but don't reload corosync. Not possible on Proxmox VE.")
  var noReload = false

  @Flag(help: "If a reload would refuse the change, make it in several steps, and verify each.")
  var inSteps = false

  @Flag(help: "Restart corosync too if the change requires it: a rolling restart where possible.")
  var restart = false

  @Flag(help: "Ask before each step of a multi-step change.")
  var oneStepAtATime = false

  @Option(
    name: .shortAndLong,
    help: ArgumentHelp(
      "Write the result to a new file (- for the standard output), and change nothing.",
      valueName: "path"),
    completion: .file())
  var output: String?

  @Option(
    help: ArgumentHelp(
      "Roll the change back on all nodes unless you run \"corosync-edit confirm\" in time.",
      discussion:
        "Give a time such as 90s or 5m. Use this if the change may cut your ssh session.",
      valueName: "time"),
    transform: Seconds.toConfirm)
  var confirmWithin: Int?

  @Option(
    name: .customLong("for"),
    help: ArgumentHelp(
      "The tool or platform that the file is for; not for the live file.",
      discussion: "Default: \"for\" in the settings file .corosync-edit.", valueName: "platform"))
  var profile: Profile?

  @OptionGroup var nodes: HereOrSSHOptions
  @OptionGroup var overridden: ForceOptions
  @OptionGroup var timeouts: TimeoutOptions

  func validate() throws {
    try overridden.check()
    if restart { try refuseForJob("--restart") }
    let asksAtEachStep = oneStepAtATime && !dryRun
    if asksAtEachStep, !Console().isInteractive {
      throw ValidationError("--one-step-at-a-time requires a terminal")
    }
  }
}

extension ChangeOptions {
  /// Refuses the options that would keep a job from changing all machines.
  func refuseForJob(_ job: String = "this command") throws {
    let options = [
      ("--no-reload", noReload), ("--output", output != nil),
      ("--confirm-within", confirmWithin != nil), ("--here", nodes.here),
    ]
    if let (option, _) = options.first(where: \.1) {
      throw ValidationError("\(job) changes all machines at once, and takes no \(option)")
    }
  }

  /// Refuses `--confirm-within` beside an option whose effect no rollback undoes.
  func refuseConfirmation(besides option: String) throws {
    guard confirmWithin != nil else { return }
    throw ValidationError(
      "\(option) can't be combined with --confirm-within, because a rollback would not undo it")
  }

  /// True if the change is for a running cluster, now or as a dry run.
  func reachesCluster(of target: TargetFile) -> Bool {
    target.cluster != nil && !noReload && output == nil
  }

  /// The way to reach machines that are not members, but whose files are changed together with the
  /// cluster's.
  ///
  /// Nil if nodes share one file, or if the change is not for a running cluster.
  func reachOutside(_ target: TargetFile) -> NodeReach? {
    guard reachesCluster(of: target), !target.store.backend.distributes else { return nil }
    return nodes.reach(for: target.console)
  }
}

/// The option that lets a script repeat an addition or removal.
struct IfNeededOption: ParsableArguments {
  @Flag(
    name: .customLong("if-needed"),
    help: "Succeed without a change if the cluster is already in this state.")
  var isGiven = false
}

/// The checks that the user overrides.
struct ForceOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Override this check, named in brackets in the error; can be repeated.",
      valueName: "check"))
  var force: [String] = []

  /// Refuses names that are not in `known`.
  func check(against known: Set<String> = EditOptions.forcibleNames) throws {
    guard let unknown = force.first(where: { !known.contains($0) }) else { return }
    throw ValidationError(
      "--force \(unknown): no such check can be overridden; run the command without --force, and "
        + "the refusal names the check")
  }
}

struct TimeoutOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "How long to wait for the cluster to load a file, 1 to 3600 seconds. "
        + "Default: 30, or more with a long token timeout.",
      valueName: "seconds"))
  var timeout: Seconds?

  var limit: Duration? { timeout.map { .seconds($0.count) } }

  func validate() throws {
    if let timeout, !(1...3600).contains(timeout.count) {
      throw ValidationError("--timeout takes 1 to 3600 seconds, not \(timeout.count)")
    }
  }
}

/// The options for reaching the other nodes if each has its own file.
struct HereOrSSHOptions: ParsableArguments {
  @Flag(help: "Don't use ssh to other nodes; change or query only this node.")
  var here = false

  @OptionGroup var ssh: SSHOptions

  /// The way to reach the other nodes; nil if only this node's file is changed.
  func reach(for console: Console) -> NodeReach? {
    if here || NodeReach.isSwitchedOff { return nil }
    return ssh.reach(for: console)
  }
}

/// The options for reaching machines with ssh.
struct SSHOptions: ParsableArguments {
  @Option(
    name: .customLong("ssh"),
    help: ArgumentHelp(
      "The ssh address of a node, given by name or nodeid; can be repeated.",
      discussion: "Default: its name in the file, then its addresses.",
      valueName: "node=[user@]host[:port]"))
  var targets: [String] = []

  /// The nodes that have a target, sorted.
  var names: [String] { (try? pairs().keys.sorted()) ?? [] }

  /// Checks the targets, and makes the commands that are advised later repeat them.
  func validate() throws { ShellCommandPrefix.repeatInAdvice(try pairs()) }

  func reach(for console: Console) -> NodeReach {
    var reach = Invocation.machine.reach()
    reach.isInteractive = console.isInteractive
    reach.targets = (try? pairs()) ?? [:]
    return reach
  }

  private func pairs() throws -> [String: SSHTarget] {
    var pairs: [String: SSHTarget] = [:]
    for text in targets {
      let parts = text.split(separator: "=", maxSplits: 1)
      guard parts.count == 2, let target = SSHTarget(String(parts[1])) else {
        throw ValidationError("--ssh takes NODE=[USER@]HOST[:PORT], not \"\(text)\"")
      }
      pairs[String(parts[0])] = target
    }
    return pairs
  }
}

/// The parts of `NAME=VALUE`; nil for a text without a name.
func nameAndValue(_ text: String) -> (name: String, value: String)? {
  guard let sign = text.firstIndex(of: "="), sign != text.startIndex else { return nil }
  return (String(text[..<sign]), String(text[text.index(after: sign)...]))
}

extension EditOptions {
  /// Creates the options for the values of `--ssh`, `--force`, `--timeout` and `--dry-run`.
  init(reach: NodeReach?, forced: [String] = [], limit: Duration? = nil, isDryRun: Bool = false) {
    self.init()
    self.isDryRun = isDryRun
    self.reach = reach
    self.forced = Set(forced)
    if let limit { verificationLimit = limit }
  }
}
