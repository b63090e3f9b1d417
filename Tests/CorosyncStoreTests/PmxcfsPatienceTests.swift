import Testing

@testable import CorosyncStore

/// The wait for a call that has not answered within its usual limit.
struct PmxcfsPatienceTests {
  @Test func `a late answer is taken while the condition holds`() throws {
    let reply = try ThreadReply<Int>()
    let ending = PmxcfsPatience.wait(for: reply, usually: .zero) { _ in
      reply.deliver(1)
      return true
    }
    #expect(ending.value == 1)
  }

  @Test(arguments: [true, false])
  func `an early end of the wait confirms no hang`(hasCondition: Bool) throws {
    let never: PmxcfsPatience.Condition = { _ in false }
    let ending = PmxcfsPatience.wait(
      for: try ThreadReply<Int>(), usually: .zero, then: hasCondition ? never : nil)
    guard case .silent(isConfirmedHang: false) = ending else {
      Issue.record("\(ending)")
      return
    }
  }
}
