import CorosyncStore
import Testing

@testable import CorosyncSafeEdit

/// A machine whose sshd accepts connections, and never answers.
struct HungLoginTests {
  private static let dos = MachineToReach(
    label: "dos", id: nil, targets: ["10.0.0.2", "dos"].compactMap { SSHTarget($0) })

  private typealias Failure = NodeConnection.Failure

  private static func failure(_ message: String) -> Failure {
    Failure(of: ExternalProgram.Result(SSHCommand.ownFailure, errors: message))
  }

  private static let slow = failure("Connection timed out during banner exchange")
  private static let unknownName = failure("ssh: Could not resolve hostname dos")
  private static let unanswered = Failure(
    reason: "no answer in time", kind: .address, isUnanswered: true)

  /// Lets the logins at the address fail in these ways; returns the result and the unused failures.
  private func logIn(by reach: NodeReach, failing failures: [Failure])
    -> (node: UnreachableNode, unused: Int)
  {
    var plan = reach.plan(for: Self.dos, .optional)
    var failures = failures
    while case let routes = plan.next(), !routes.isEmpty {
      for route in routes {
        var failure = route.target.host == "dos" ? Self.unknownName : failures.removeFirst()
        failure.target = route.target
        plan.add(failure)
      }
    }
    return (UnreachableNode(Self.dos, plan.failure), failures.count)
  }

  @Test(arguments: [[slow, slow], [slow, unanswered], [unanswered]])
  func `the hang is named in place of the unknown name`(failures: [NodeConnection.Failure]) {
    let (node, unused) = logIn(by: TwinMachine.reach, failing: failures)
    #expect(node.seemsToHang && node.showsLife && unused == 0)
    #expect(node.reason.hasPrefix("10.0.0.2 accepts the connection but never answers"))
    #expect(node.solution == "check the console of dos")
  }

  @Test func `a timeout behind a proxy shows neither a hang nor life`() {
    var timeout = Self.slow
    timeout.isBehindProxy = true
    let (node, _) = logIn(by: TwinMachine.reach, failing: [timeout, timeout])
    #expect(!node.seemsToHang && !node.showsLife)
  }

  @Test func `a command waits for a hung machine only once`() {
    let reach = TwinMachine.reach
    _ = logIn(by: reach, failing: [Self.slow, Self.slow])
    let (node, unused) = logIn(by: reach, failing: [Self.slow, Self.slow])
    #expect(node.seemsToHang && unused == 2)
  }

  @Test func `a slow machine that then refuses the login does not hang`() {
    let reach = TwinMachine.reach
    let refused = Self.failure("root@10.0.0.2: Permission denied (publickey).")
    for _ in 1...2 {
      let (node, unused) = logIn(by: reach, failing: [Self.slow, refused])
      #expect(!node.seemsToHang && unused == 0)
    }
  }
}
