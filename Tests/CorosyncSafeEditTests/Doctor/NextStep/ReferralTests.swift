import CorosyncConf
import Foundation
import Testing

@testable import CorosyncSafeEdit

/// What `doctor` makes of the advice of a `recover` that would be refused.
struct ReferralTests {
  private func nextStep(ifRecoveryMeets obstacle: Objection) -> [String] {
    var uno = DoctorTests.state(1)
    uno.openChange = .init(id: "1", isWorkedOn: false)
    let states = [uno.state, DoctorTests.state(2).state, DoctorTests.state(3).state]
    let forecast = RecoveryForecast(onward: .init(obstacles: [obstacle]))
    return Diagnosis(of: states, here: "uno").report(recovery: forecast).next.lines
  }

  @Test(arguments: [Referral.cause, .cause(on: "dos"), Referral("to repair", to: .repair)])
  func `doctor does not point to itself, even for another node`(referral: Referral) throws {
    let sent = try JSONEncoder().encode(Objection(message: "it fails", referral: referral))
    let received = try JSONDecoder().decode(Objection.self, from: sent)
    let lines = nextStep(ifRecoveryMeets: received.on("dos"))
    #expect(lines.prefix(2) == ["note: dos: it fails", "next step:"])
  }

  @Test func `other advice stays, whatever its words are`() {
    let advice = "to find the cause, run on dos: corosync-edit doctor"
    let lines = nextStep(ifRecoveryMeets: Objection(message: "it fails", advice: advice))
    #expect(lines.prefix(2) == ["note: it fails", "  hint: \(advice)"])
  }
}
