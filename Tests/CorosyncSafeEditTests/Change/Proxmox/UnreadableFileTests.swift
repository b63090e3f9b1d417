import CorosyncConf
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Files that corosync reads and the tools of Proxmox VE don't.
struct UnreadableFileTests {
  private static let twoFaults = TwinBench.old + "notes {\n  first: a b\n  second: c d\n}\n"

  private static let additions: [[SetKey]] = [
    [SetKey("quorum.auto_tie_breaker_node", to: "1 2")],
    [SetKey("logging.logfile", to: "/var/log/my cluster")],
    ["QUORUM", "TOTEM"].map { name in
      let section = ConfigurationPath("logging").appending(
        "logger_subsys", .value(key: "subsys", value: name))
      return SetKey(section.appending("debug"), to: "on")
    },
  ]

  @Test(arguments: additions) func noForceWritesThem(_ operations: [SetKey]) throws {
    var bench = try TwinBench(onPmxcfs: true)
    bench.options.forced = EditOptions.forcibleNames
    let objections = try #require(try bench.refusal { try bench.run(.operations(operations)) })
    #expect(objections.findings.map(\.rule) == ["read-differently"] && objections.forcible == [])
    #expect(try bench.text() == TwinBench.old)
    #expect(try TwinBench().run(.operations(operations)).result == .verified)
  }

  @Test func aLiveOneIsReportedAndTakesOnlyRepairs() throws {
    let bench = try TwinBench(Self.twoFaults, onPmxcfs: true)
    func messages() throws -> [String]? { try bench.editor().compareWithCluster()?.messages }
    let fault = "of the file: Proxmox VE can't read a value of several words"
    #expect(try messages()?.count { $0.contains(fault) } == 2)
    #expect(try bench.refusal { try bench.setToken() }?.findings.count == 2)
    #expect(try bench.editor().reload()?.reasons == [])
    let first = try bench.run(.operations([UnsetKey("notes.first")]))
    #expect(first.result == .verified)
    #expect(try bench.run(.operations([SetKey("notes.second", to: "c")])).result == .verified)
    #expect(try messages() == [])
    #expect(try bench.refusal { try bench.run(.restore(try #require(first.entry))) } != nil)
  }
}
