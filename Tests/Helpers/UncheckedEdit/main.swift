// Changes one key of the running daemon's file without the rule that would refuse it. So a test can
// see how the workflow reacts when the daemons themselves refuse the file. With "die" the program
// kills itself when the new content is in place. Usage: unchecked-edit PATH VALUE [die]
// "unchecked-edit PATH VALUE live" instead makes the change as the page about the libraries shows.
#if Runtime
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore
import Glibc
import SystemPackage

/// Prints the steps of the change.
struct Printer: EditObserver {
  let diesWhenWritten: Bool

  func confirm(_ plan: ChangePreview) -> Bool { true }
  func goOn(with step: SeriesStep) -> Bool { true }

  func report(_ event: EditEvent) {
    switch event {
    case .written:
      print("written")
      if diesWhenWritten { kill(getpid(), SIGKILL) }
    case .reloading: print("reloading")
    case .verifying(let version): print("proving \(version)")
    case .rollingBack(let reasons, _): print("rolling back: \(reasons.joined(separator: "; "))")
    case .willWrite, .settled: break
    default: print("other")
    }
  }
}

func edit(_ path: String, _ value: String) throws -> Int32 {
  var options = EditOptions()
  options.hazardRules = .standard.without(["link-address-changed"])
  options.release = Release(3, 1, 7)
  let store = try ConfigurationStore(
    path: "/etc/corosync/corosync.conf",
    state: StateDirectory(path: "/var/lib/corosync-edit", user: geteuid()),
    process: ProcessFacts(id: getpid(), command: "unchecked-edit"))
  let editor = SafeEditor(
    store: store, cluster: LocalCluster(), options: options,
    observer: Printer(diesWhenWritten: CommandLine.arguments.count > 3))
  let operation = SetKey(try ConfigurationPath(parsing: path), to: value)
  guard case .single(let outcome) = try editor.apply(operation).file else { return 1 }
  switch outcome.result {
  case .unchanged, .dryRun, .written, .verified, .unconfirmed: return 0
  case .rolledBack: return 4
  case .uncertain(let reasons), .held(let reasons):
    print("uncertain: \(reasons.joined(separator: "; "))")
    return 5
  }
}

guard CommandLine.arguments.count > 2 else { exit(64) }
do {
  if CommandLine.arguments.last == "live" {
    let path = try ConfigurationPath(parsing: CommandLine.arguments[1])
    let editor = try SafeEditor.live(command: "my-tool")
    let outcome = try editor.apply(SetKey(path, to: CommandLine.arguments[2]))
    if case .single(let change) = outcome.file { print(change.result) }
    exit(0)
  }
  exit(try edit(CommandLine.arguments[1], CommandLine.arguments[2]))
} catch {
  print("error: \(error)")
  exit(1)
}
#endif
