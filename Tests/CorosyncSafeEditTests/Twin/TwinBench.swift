import CorosyncConf
import CorosyncStore
import Glibc
import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncSafeEdit

/// A real file, a cluster in memory that runs it, and the editor that changes them.
struct TwinBench {
  static let old = """
    totem {
      version: 2
      cluster_name: demo
      transport: knet
      config_version: 7
      token: 3000
      crypto_cipher: aes256
      crypto_hash: sha256
    }
    quorum {
      provider: corosync_votequorum
    }
    nodelist {
      node {
        name: uno
        nodeid: 1
        ring0_addr: 10.0.0.1
      }
      node {
        name: dos
        nodeid: 2
        ring0_addr: 10.0.0.2
      }
      node {
        name: tres
        nodeid: 3
        ring0_addr: 10.0.0.3
      }
    }

    """

  /// The old content with another token and another version.
  static func content(token: Int, version: UInt64) -> String {
    old.replacing("token: 3000", with: "token: \(token)")
      .replacing("config_version: 7", with: "config_version: \(version)")
  }

  let folder: CommandFolder
  let live: String
  let cluster: TwinCluster

  /// The cluster file system with the file; nil if it is in an ordinary folder.
  let pmxcfs: TwinPmxcfs?
  let witness = Witness()
  var options = EditOptions()

  init(_ content: String = TwinBench.old, onPmxcfs: Bool = false) throws {
    folder = try CommandFolder()
    if onPmxcfs {
      for name in ["pve", "node"] { try folder.makeFolder(name) }
      live = try folder.write("pve/corosync.conf", content)
      pmxcfs = try TwinPmxcfs(live: live, copy: folder["node/corosync.conf"])
    } else {
      live = try folder.write("corosync.conf", content)
      pmxcfs = nil
    }
    cluster = try TwinCluster(live: live, on: pmxcfs)
    if let pmxcfs {
      options.reach = TwinMachine.reach
      // The simulation has the agents and guards that change the own copies.
      options.nodeSetup.changesOwnCopies = false
      options.nodeSetup.copyReader = pmxcfs.reader
      options.nodeSetup.clusterLog = pmxcfs.log
    }
    options.lockLimit = .seconds(5)
    options.verificationLimit = .seconds(5)
  }

  /// A separate store for the file, like that of another program.
  func store(_ id: Int32 = 4242, on node: String = "uno") throws -> ConfigurationStore {
    try ConfigurationStore(
      path: FilePath(live),
      state: StateDirectory(path: FilePath(folder["state"]), user: geteuid()),
      process: ProcessFacts(id: id, command: "tests", node: node), backend: pmxcfs?.backend)
  }

  func editor(withCluster: Bool = true, on node: String = "uno") throws -> SafeEditor {
    SafeEditor(
      store: try store(on: node), cluster: withCluster ? cluster : nil, options: options,
      observer: witness)
  }

  /// Sets the token, the change that most tests make.
  @discardableResult
  func setToken(_ token: Int = 5000, withCluster: Bool = true) throws -> EditOutcome {
    try run(.operations([SetKey(path("totem.token"), to: String(token))]), withCluster: withCluster)
  }

  @discardableResult
  func run(_ content: EditRequest.Content, withCluster: Bool = true) throws -> EditOutcome {
    try editor(withCluster: withCluster)
      .apply(EditRequest(content, command: "a test", user: geteuid())).single
  }

  func path(_ text: String) throws -> ConfigurationPath { try ConfigurationPath(parsing: text) }
  func text() throws -> String { try CommandFile.text(live) }
  func identity() throws -> CommandFile.Identity { try CommandFile.identity(of: live) }
  func overwrite(_ text: String) throws { try CommandFile.write(Array(text.utf8), to: live) }

  /// The recorded stages, newest first.
  func stages() throws -> [Stage] { try store().journal.list().entries.map(\.stage) }

  /// The names of everything next to the state folder.
  func names() throws -> [String] { try folder.names().filter { $0 != "state" } }

  /// The objections if the change is refused; nil if it is not.
  func refusal<Outcome>(_ body: () throws -> Outcome) throws -> Objections? {
    do {
      _ = try body()
      return nil
    } catch SafeEditError.refused(let edit) {
      return edit.objections
    }
  }

  /// A change that takes four steps.
  static let move = EditRequest(
    .operations([
      ReaddressLink(
        .lowest,
        addresses: Dictionary(
          uniqueKeysWithValues: (1...3).map { (NodeID(rawValue: $0), "10.9.0.\($0)") }))
    ]), command: "link move 0", user: geteuid())
}

/// An observer that records events, and confirms everything unless a test says otherwise.
final class Witness: EditObserver {
  private let words: Mutex<[String]> = Mutex([])
  private let answer: Mutex<@Sendable () -> Bool> = Mutex({ true })
  private let onStep: Mutex<@Sendable (SeriesStep) -> Bool> = Mutex({ _ in true })
  private let onEvent: Mutex<@Sendable (EditEvent) -> Void> = Mutex({ _ in })

  private let reason: Mutex<String?> = Mutex(nil)

  var interruption: String? { reason.withLock { $0 } }

  /// Interrupts the change from now on.
  func interrupt() { reason.withLock { $0 = "stopped" } }

  /// The recorded events in their order; `confirm` stands for a question.
  var events: [String] { words.withLock { $0 } }

  func whenAsked(_ body: @Sendable @escaping () -> Bool) { answer.withLock { $0 = body } }
  func whenTold(_ body: @Sendable @escaping (EditEvent) -> Void) { onEvent.withLock { $0 = body } }

  func confirm(_ plan: ChangePreview) -> Bool {
    words.withLock { $0.append(plan.edit?.takesLinkSteps == true ? "confirm steps" : "confirm") }
    return answer.withLock { $0 }()
  }

  func goOn(with step: SeriesStep) -> Bool { onStep.withLock { $0 }(step) }

  func whenAtStep(_ body: @Sendable @escaping (SeriesStep) -> Bool) {
    onStep.withLock { $0 = body }
  }

  func report(_ event: EditEvent) {
    guard let word = Self.word(for: event) else { return }
    words.withLock { $0.append(word) }
    onEvent.withLock { $0 }(event)
  }

  /// Returns nil for the events that only serve the screen.
  private static func word(for event: EditEvent) -> String? {
    switch event {
    case .waitingForOther: "waiting"
    case .waitingForLock: "waiting for the lock"
    case .nodeCopyKept(let version, _): "kept \(version)"
    case .recovering: "recovering"
    case .discarded: "discarded"
    case .setAside: "set aside"
    case .settling: "settling"
    case .reached: "reached"
    case .startingOver: "starting over"
    case .written: "written"
    case .step(let step):
      "\(step.isUndone ? "undoing" : "step") \(step.number) of \(step.count): \(step.title)"
    case .reloading: "reloading"
    case .reloadingAgain: "reloading again"
    case .verifying(let version): "proving \(version)"
    case .waitingFor(let node): "waiting for \(node)"
    case .waitingForConfirmation: "waiting for a word"
    case .rollingBack: "rolling back"
    case .planned, .waitingForCommand, .settled, .willWrite, .stepEnded, .stepRolledBack,
      .stillWaiting, .holdChanged, .leftover, .checkingAgain, .willRestart:
      nil
    }
  }
}
