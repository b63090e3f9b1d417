import CorosyncConf
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit

@Suite struct ShortTimersTests {
  /// The lines that the files of the tests have in `totem`.
  private static let variants = [
    "",
    "  miss_count_const: 9\n  token_retransmit: 700\n",
    "  interface {\n    knet_link_priority: 5\n  }\n",
    "  interface {\n    linknumber: 0\n  }\n",
    "  interface {\n    linknumber: 0\n    knet_ping_interval: 500\n    knet_ping_timeout: 900\n  }\n",
  ]

  private static func configuration(_ lines: String) -> Configuration {
    Configuration(
      Document(TwinBench.old.replacing("  token: 3000\n", with: "  token: 3000\n\(lines)")))
  }

  private static func protected(_ former: Configuration) throws -> Configuration {
    Configuration(try former.document.applying(ShortTimers(insteadOf: former).beginning))
  }

  @Test(arguments: variants)
  func aLostPacketIsRepeatedSoonAndTakesNoLinkDown(_ lines: String) throws {
    let protected = try Self.protected(Self.configuration(lines))
    #expect(protected.document["totem.miss_count_const"] == "1")
    #expect(protected.timers.tokenRetransmit.rawValue == 100)
    #expect(protected.timers.pings[0]?.interval.rawValue == 200)
    #expect(protected.timers.pings[0]?.timeout.rawValue == 3650)
    #expect(RuleSet.standard.check(protected).map(\.rule) == [])
    #expect(ShortTimers(insteadOf: protected).beginning.isEmpty)
  }

  @Test(arguments: variants)
  func theFileIsAsBeforeAfterwards(_ lines: String) throws {
    let former = Self.configuration(lines)
    let (protection, protected) = (
      ShortTimers(insteadOf: former), try Self.protected(former)
    )
    let after = try protected.document.applying(protection.ending(in: protected))
    #expect(after.text == former.document.text)
    #expect(protection.isOnlyDifference(in: protected))
    let other = try SetKey("totem.join", to: "70").apply(to: protected.document)
    #expect(!protection.isOnlyDifference(in: Configuration(other)))
  }

  @Test func aTimerThatSomebodyChangedMeanwhileStays() throws {
    let former = Self.configuration("")
    let change = SetKey("totem.token_retransmit", to: "300")
    let live = Configuration(try change.apply(to: Self.protected(former).document))
    let after = try live.document.applying(ShortTimers(insteadOf: former).ending(in: live))
    #expect(after.text == (try change.apply(to: former.document)).text)
  }

  @Test func theSameCommandRemovesTheTimersThatAKilledOneLeft() throws {
    var bench = try TwinBench()
    bench.options.forced = ["crypto-changed"]
    let change = SetKey("totem.crypto_cipher", to: "aes128")
    let timers = ShortTimers(insteadOf: Self.configuration("")).beginning
    let first = EditRequest(.operations([change] + timers), command: "a test", user: 0)
    #expect(try bench.editor().apply(first).single.result == .verified)
    #expect(try bench.run(.operations([change])).result == .verified)
    let wanted = TwinBench.content(token: 3000, version: 9).replacing("aes256", with: "aes128")
    #expect(try bench.text() == wanted)
    #expect(try bench.run(.operations([change])).result == .unchanged)
  }

  @Test func timersThatTheUserSetsWithTheEncryptionStay() throws {
    var bench = try TwinBench()
    bench.options.forced = ["crypto-changed"]
    let timers = ShortTimers(insteadOf: Self.configuration("")).beginning
    let change = EditRequest.Content.operations(
      [SetKey("totem.crypto_cipher", to: "aes128")] + timers)
    #expect(try bench.run(change).result == .verified)
    #expect(try bench.run(change).result == .unchanged)
    #expect(try bench.text().contains("token_retransmit: 100"))
  }

  @Test func aChangeIsNotDoneIfAMemberLeavesBeforeTheTimersAreRemoved() throws {
    var bench = try TwinBench()
    bench.options.forced = ["crypto-changed"]
    bench.options.verificationLimit = .milliseconds(300)
    bench.cluster.whenReloaded { cluster in
      cluster.facts.withLock { $0.nodes[2].isJoined = $0.reloads.count < 2 }
    }
    let outcome = try bench.run(.operations([SetKey("totem.crypto_cipher", to: "aes128")]))
    #expect("\(outcome.result)".contains("has lost tres since"))
  }

  @Test func aBrokenFileGetsNoTimers() {
    let broken = Configuration(Document(TwinBench.old.replacing("totem {", with: "totem\n{")))
    #expect(ShortTimers(insteadOf: broken).beginning.isEmpty)
  }

  @Test func theWarningHasTheCommandsThatEndTheTimers() throws {
    let former = Self.configuration("  miss_count_const: 9\n")
    let warning = ShortTimers(insteadOf: former).warning(about: try Self.protected(former))
    #expect(
      warning.hasSuffix(
        "corosync-edit set totem.miss_count_const=9 && "
          + "corosync-edit unset totem.token_retransmit 'totem.interface[linknumber=0]'"))
  }
}
