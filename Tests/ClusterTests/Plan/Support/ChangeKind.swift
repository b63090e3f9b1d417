import CorosyncConf
import Testing

/// One kind of change, its expected effect, and the evidence that the new value is in use.
struct ChangeKind: Sendable, CustomTestStringConvertible {
  let name: String

  /// The expected effect; nil if the change makes no difference.
  let word: ChangeEffect?

  /// Makes the file before the change from the lab's file.
  var from: @Sendable (LabFile) -> LabFile = { $0 }

  /// Makes the file after the change from the one before.
  let edit: @Sendable (LabFile) -> LabFile

  /// The evidence that the new value is in effect; empty if nothing shows it.
  var proof: [Evidence] = []

  /// The evidence that a part of the daemon uses the new value.
  var part: [Evidence] = []

  /// The evidence that the cluster is damaged.
  var harm: [Evidence] = []

  /// Keys of the map that show the new value at once, although nothing uses it yet.
  var shown: [String: String] = [:]

  /// True if the node is restarted so that the new value takes effect.
  var isRestarted = false

  /// A node whose daemon is stopped before the change.
  var stopped: String?

  var testDescription: String { name }

  /// True if a message of the daemon shows the result of the change.
  var isToldByMessage: Bool {
    (proof + part).contains { evidence in
      if case .message = evidence { true } else { false }
    }
  }

  init(
    _ word: ChangeEffect?, _ name: String, from: @escaping @Sendable (LabFile) -> LabFile = { $0 },
    proof: [Evidence] = [], part: [Evidence] = [], harm: [Evidence] = [],
    shown: [String: String] = [:], isRestarted: Bool = false, stopped: String? = nil,
    edit: @escaping @Sendable (LabFile) -> LabFile
  ) {
    self.name = name
    self.word = word
    self.from = from
    self.edit = edit
    self.proof = proof
    self.part = part
    self.harm = harm
    self.shown = shown
    self.isRestarted = isRestarted
    self.stopped = stopped
  }
}

/// Something that the daemon of the first node shows.
enum Evidence: Sendable {
  /// A key of its map has the value; nil for a key that is not there.
  case map(String, String?)
  /// A key of its statistics has the value; nil for a key that is not there.
  case stats(String, String?)
  /// A line of corosync-quorumtool has the text.
  case quorum(String)
  /// The daemon has made a message with the text since the change or its start, logged or not.
  case message(String)
  /// The daemon's log has the text in a line since the change or the start.
  case log(String)
  /// The daemon listens on the UDP port.
  case port(Int)
  /// The daemon sends data to the second node on the link.
  case sends(Int)
}
