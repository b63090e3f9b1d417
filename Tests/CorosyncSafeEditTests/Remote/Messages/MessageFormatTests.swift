import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Two programs with the same version of the protocol must mean the same by each message.
struct MessageFormatTests {
  private static let record = "Tests/Promises/messages.txt"

  private static func types<Request: ServedRequest>(of _: Request.Type) -> [Any.Type] {
    [Request.self, Request.Reply.self]
  }

  /// The version, and the layout of each type that any message contains.
  private static var description: [String] {
    let envelopes: [Any.Type] = [
      Greeting.self, RequestEnvelope<Settle>.self, ReplyEnvelope<Done>.self,
    ]
    // Pacemaker's tasks answer with the JSON of these.
    let outputs: [Any.Type] = [PacemakerForecast.self, PacemakerNodeAttribute.self]
    let kinds = ReceivedEnvelope.kinds
    let replies = kinds.map {
      types(of: $0).map { TypeLayout.name(of: $0) }.joined(separator: " -> ")
    }
    let all = envelopes + outputs + kinds.flatMap { types(of: $0) }
    return ["protocol \(NodeProtocol.version)"] + replies.sorted()
      + TypeLayout.lines(reachableFrom: all)
  }

  /// With COROSYNC_EDIT_REWRITE=1 the test writes the record anew, if the version was raised.
  @Test func `no message changes unless the version does`() throws {
    let recorded = try Repository.lines(Self.record).map(String.init).filter { !$0.isEmpty }
    let current = Self.description
    if recorded.first == current.first {
      let changes = Set(recorded).symmetricDifference(current).sorted()
      #expect(changes == [], "raise NodeProtocol.version")
    } else {
      try GoldenFile(path: Repository.path(Self.record), variable: "COROSYNC_EDIT_REWRITE")
        .expect(current.joined(separator: "\n") + "\n")
    }
  }

  @Test func `an optional field or a case deep inside changes the layout`() {
    struct Message { var parts: [String: Part?] }
    enum Part {
      case file(path: String, Note)
      case key
    }
    struct Note { var text: String? }
    let lines = TypeLayout.lines(reachableFrom: [Message.self]).map { $0.drop { $0 != ":" } }
    #expect(lines.count == 3 && lines.contains(": text Optional<String>"), "\(lines)")
    #expect(lines.contains { $0.hasPrefix(": file (path: String, ") && $0.hasSuffix("; key") })
  }
}
