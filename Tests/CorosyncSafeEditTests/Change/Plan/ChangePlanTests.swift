import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// The phases that a situation leads to.
struct ChangePlanTests {
  enum Change: Sendable {
    case token, cipher, votes, addresses, transport

    /// udpu has no encryption, so corosync would not start with this file.
    case transportWithCipher

    var operations: [any EditOperation] {
      let udpu = SetKey("totem.transport", to: "udpu")
      return switch self {
      case .token: [SetKey("totem.token", to: "5000")]
      case .cipher: [SetKey("totem.crypto_cipher", to: "aes128")]
      case .votes: [SetKey("nodelist.node[nodeid=1].quorum_votes", to: "5")]
      case .addresses: [ReaddressLink(0, addresses: [3: "10.0.0.33"])]
      case .transport: [udpu, UnsetKey("totem.crypto_cipher"), UnsetKey("totem.crypto_hash")]
      case .transportWithCipher: [udpu]
      }
    }
  }

  struct Row: Sendable, CustomTestStringConvertible {
    var change = Change.addresses
    var work = Situation.Work.write
    var methods: ChangeMethods = []

    /// The nodes that keep running after a renumbering; nil if there was none.
    var members: [String]?
    var rivals: [String] = []
    var forced: Set<String> = []
    let plan: String

    var testDescription: String { "\(change): \(plan)" }
  }

  private static let both: ChangeMethods = [.steps, .restart]
  private static let pair = ["uno", "dos"]

  private static let rows = [
    Row(change: .token, plan: "write"),
    Row(change: .token, methods: both, plan: "write, restart"),
    Row(change: .token, work: .nothing, plan: ""),
    Row(change: .token, work: .nothing, methods: .restart, plan: "restart"),
    Row(change: .token, work: .reload, plan: "reload"),
    Row(change: .cipher, plan: "encryption"),
    Row(change: .votes, plan: "votes"),
    Row(plan: "refused, offers --in-steps"),
    Row(methods: .restart, plan: "refused, offers --in-steps"),
    Row(methods: .steps, plan: "links"),
    Row(methods: both, plan: "links, restart"),
    Row(change: .transport, methods: .steps, plan: "refused, offers --restart"),
    Row(change: .transport, methods: .restart, plan: "stop all"),
    Row(change: .transportWithCipher, methods: .restart, plan: "refused"),

    Row(methods: .steps, members: pair, plan: "stop tres, links, rejoin tres"),
    Row(methods: both, members: pair, plan: "stop tres, links, rejoin tres"),
    Row(methods: .restart, members: pair, plan: "refused, offers --in-steps"),
    Row(members: pair, plan: "refused, offers --in-steps"),
    Row(work: .nothing, methods: .steps, members: pair, plan: "rejoin tres"),
    Row(methods: .steps, members: [], plan: "rejoin uno dos tres"),
    Row(methods: .restart, members: [], plan: "rejoin uno dos tres"),
    Row(members: [], plan: "refused, offers --restart"),
    Row(methods: .steps, members: pair, rivals: ["tres"], plan: "objected: quorum"),
    Row(
      methods: .steps, members: pair, rivals: ["tres"], forced: ["quorum"],
      plan: "stop tres, links, rejoin tres"),
  ]

  @Test(arguments: rows) func `a plan uses only the methods that are allowed and needed`(row: Row)
    throws
  {
    var bench = try TwinBench()
    bench.options.forced = row.forced.union([
      "crypto-changed", "encryption-switched-off", "no-node-can-fail",
    ])
    let request = EditRequest(.operations(row.change.operations), command: "a test", user: 0)
    var situation = Situation(
      request: request, edit: try bench.editor().prepare(request), work: row.work)
    situation.renumbering = row.members.map {
      Situation.Renumbering(nodes: ["uno", "dos", "tres"], members: $0, rivals: row.rivals)
    }
    let options = ChangePlan.Options(
      perChange: PerChangeOptions(bench.options), reachesOthers: true,
      leavesOthers: bench.options.leavesOthers)
    #expect(Self.text(ofPlanFor: situation, row.methods, options) == row.plan)
  }

  private static func text(
    ofPlanFor situation: Situation, _ methods: ChangeMethods, _ options: ChangePlan.Options
  ) -> String {
    do {
      return try ChangePlan(for: situation, allowing: methods, options).phases.map(text)
        .joined(separator: ", ")
    } catch .refused(let edit) {
      return "refused" + (edit.missingMethod.map { ", offers \($0.option)" } ?? "")
    } catch {
      return "objected: \(error.reasons.map(\.id).joined(separator: " "))"
    }
  }

  private static func text(of phase: ChangePlan.Phase) -> String {
    switch phase {
    case .restoreRunningFile: "restore"
    case .reload: "reload"
    case .write: "write"
    case .series(.links): "links"
    case .series(.votes): "votes"
    case .series(.pingTimers): "ping timers"
    case .series(.encryption): "encryption"
    case .stop(let nodes): "stop \(nodes.joined(separator: " "))"
    case .rejoin(let nodes): "rejoin \(nodes.joined(separator: " "))"
    case .stopAll: "stop all"
    case .restart: "restart"
    }
  }
}
