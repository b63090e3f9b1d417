import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// Moves a link of the running cluster to another network, after showing the plan and asking.
///
/// The host part of each address stays: `move-live-link 0 10.20.20.0/24`.
@main
struct MoveLiveLink: ParsableCommand {
  @Argument(transform: { LinkNumber(rawValue: UInt8($0) ?? .max) }) var link: LinkNumber
  @Argument(transform: { try IPNetwork(parsing: $0) }) var network: IPNetwork

  func run() throws {
    let observer = AskingObserver { [link] plan in
      print("\(plan)\n\nMove link \(link)? [y/N]")
      return readLine() == "y"
    }
    let editor = try SafeEditor.live(command: "move-live-link", observer: observer)
    let current = Configuration(Document(try editor.store.read().bytes))
    let addresses = try LinkAddresses(network: network, hostPartLink: link).addresses(in: current)

    // A refusal or a "no" throws, and nothing is written then.
    let outcome = try editor.apply(ReaddressLink(link, addresses: addresses), allowing: .steps)
    guard outcome.isSuccess else {
      print(outcome)
      if outcome.needsRecovery { print("to finish or roll back the move: corosync-edit recover") }
      throw ExitCode.failure
    }
    print("link \(link) now uses \(network)")
    for task in outcome.preview?.tasks ?? [] where !task.isPrerequisite {
      print("left to do, \(task.place): \(task.text)")
    }
  }
}
