import CorosyncConf
import CorosyncStore
import Testing

@testable import CorosyncSafeEdit

/// The checks before a write apply to every kind of change.
struct WritePreflightTests {
  /// Returns a bench whose pmxcfs is out of the cluster once the file has this `config_version`.
  private func bench(losingPmxcfsAt version: Int) throws -> TwinBench {
    var bench = try TwinBench(onPmxcfs: true)
    bench.options.nodeSetup.machine = TwinMachine(addresses: [try #require(IPAddress("10.0.0.1"))])
    { [bench] in
      (try? bench.text())?.contains("config_version: \(version)") == false
    }
    return bench
  }

  @Test(arguments: [ChangeRole.command, .jobStep(id: "a", managesShortTimers: true), .repairStep])
  func `nothing is written while pmxcfs has not joined`(role: ChangeRole) throws {
    let bench = try bench(losingPmxcfsAt: 7)
    let editor = try bench.editor().acting(as: role)
    let request = editor.request(for: [SetKey("totem.token", to: "5000")])
    let error = #expect(throws: SafeEditError.self) {
      if case .command = role {
        _ = try editor.apply(request)
      } else {
        _ = try editor.applyUnattended(request)
      }
    }
    #expect(error?.reasons == [.pmxcfsNotJoined])
    #expect(try bench.text() == TwinBench.old)
  }

  @Test func `a series stops if pmxcfs drops out between two steps, and can go on later`() throws {
    var bench = try bench(losingPmxcfsAt: 8)
    bench.options.forced = ["rollback-needs-quorum"]
    let outcome = try bench.editor().apply(TwinBench.move, allowing: .steps)
    #expect(outcome.reasons == [Objection.pmxcfsNotJoined.description])
    #expect(outcome.series?.position == 1)
    #expect(outcome.needsRecovery)
    #expect(bench.cluster.versions == [8, 8, 8])

    bench.options.nodeSetup.machine = TwinMachine()
    #expect(try bench.editor().recoverAll().series?.position == 4)
  }

  @Test func `a second editor gets the machine with the options of the first`() throws {
    let first = try bench(losingPmxcfsAt: 7)
    let second = try SafeEditor(
      store: first.store(), cluster: first.cluster, options: first.editor().options,
      observer: SilentObserver())
    let error = #expect(throws: SafeEditError.self) {
      try second.apply(SetKey("totem.token", to: "5000"))
    }
    #expect(error?.reasons == [.pmxcfsNotJoined])
    #expect(try first.text() == TwinBench.old)
  }
}
