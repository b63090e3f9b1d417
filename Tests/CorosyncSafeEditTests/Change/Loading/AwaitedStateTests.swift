import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

struct AwaitedStateTests {
  private let content = Configuration(Document(Array(TwinBench.old.utf8)))

  private func words(_ failures: Verification.Failure...) -> String? {
    AwaitedState(failures, of: content, version: 8)?.description
  }

  @Test func `links are named with their ports, and a single peer with its name`() {
    #expect(
      words(.linkDown(2, to: 2), .linkDown(1, to: 3))
        == "waiting for links 1 and 2 to connect (UDP 5406, 5407)")
    #expect(words(.linkDown(1, to: 3)) == "waiting for link 1 to connect to tres (UDP 5406)")
  }

  @Test func `a cause comes before what follows from it`() {
    let outdated = Verification.Failure.memberVersion(2, found: 7)
    #expect(words(.linkDown(1, to: 2), outdated) == "waiting for dos to load config_version 8")
    #expect(words(.notQuorate, outdated, .memberLost(3)) == "waiting for tres to rejoin")
    #expect(words() == nil)
  }

  @Test func `this node is never named as the cause`() {
    #expect(AwaitedState(checksOf: content, before: nil, on: nil) == nil)
    #expect(ReloadMembers(written: []).awaited.words(for: nil) == "corosync to reload")
    #expect(ReloadMembers(written: []).awaited.words(for: "dos") == "corosync to reload on dos")
    #expect(CloseChange().awaited.words(for: nil) == nil)
    #expect(CloseChange().awaited.words(for: "dos") == "dos")
  }
}
