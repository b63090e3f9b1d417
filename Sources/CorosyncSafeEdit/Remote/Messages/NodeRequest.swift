/// A request to the agent on a machine; the name of its type and its properties are the message.
///
/// A new kind also needs a conformance in the folder `Agent`, which says how it is carried out.
protocol NodeRequest: Codable, Sendable {
  associatedtype Reply: Codable, Sendable = Done

  /// The time limit for the reply, unless the sender has its own.
  var limit: Duration { get }

  /// What the sender tells the user if the reply takes long.
  var awaited: AwaitedReply { get }
}

extension NodeRequest {
  static var kind: String { "\(Self.self)" }

  var limit: Duration { .seconds(60) }
  var awaited: AwaitedReply { .machine }
}

/// The reply to a request that has no result.
struct Done: Codable, Sendable {
  var warnings: [String] = []
}

/// The subject of the notice about a request that takes long.
enum AwaitedReply {
  /// Nothing, because the observer is told in another way.
  case untold

  /// Just the machine.
  case machine

  /// The state of the machine.
  case state

  /// Some work, in the words after "waiting for".
  case work(String)

  static let writeOfFile = work("the file to be written")
  static let checkOfFile = work("the check of the new file")
  static let probes = work("the network probes")

  /// The words for the time in which the program on this machine collects its facts.
  static let localState = "the local state to be read"

  /// Returns the words for the machine with this name, or for this one if `name` is nil.
  ///
  /// Nil if there is nothing to tell: the name of this machine would say nothing about the cause.
  func words(for name: String?) -> String? {
    switch self {
    case .untold: nil
    case .machine: name
    case .state: name ?? Self.localState
    case .work(let work): name.map { "\(work) on \($0)" } ?? work
    }
  }
}

/// The reply to a request, or the reason why there is none.
typealias NodeAnswer<Reply> = Result<Reply, NodeRefusal>

extension Result where Failure == NodeRefusal {
  /// Nil if the request was refused.
  var reply: Success? { try? get() }

  /// The reason why the request was not carried out; nil if it was.
  var refusal: String? { if case .failure(let refusal) = self { refusal.description } else { nil } }

  var isDone: Bool { refusal == nil }
}
