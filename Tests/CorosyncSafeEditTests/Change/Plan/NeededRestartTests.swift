import CorosyncConf
import CorosyncRuntime
import Testing

@testable import CorosyncSafeEdit

/// The refusal of changes that need a restart, and the work that it does not stop.
struct NeededRestartTests {
  enum Change: CaseIterable {
    case hash, deviceTimeout

    var hazard: Hazard.ID { self == .hash ? "hash-without-cipher" : "device-timeout-lowered" }

    var request: EditRequest {
      let operation =
        switch self {
        case .hash: SetKey("totem.crypto_hash", to: "sha512")
        case .deviceTimeout: SetKey("quorum.device.timeout", to: "5000")
        }
      return EditRequest(.operations([operation]), command: "a test", user: 0)
    }
  }

  private var bench: TwinBench

  /// The cluster has no cipher, and its device timeout was lowered once without a restart.
  init() throws {
    let device = "device {\nmodel: net\ntimeout: 7000\nnet {\nhost: q\nalgorithm: lms\n}\n}"
    bench = try TwinBench(
      TwinBench.old.replacing("aes256", with: "none")
        .replacing("corosync_votequorum", with: "corosync_votequorum\n\(device)"))
    bench.options.forced = ["crypto-changed", "quorum-lost"]
    bench.options.host = HostReader(
      users: .system, uidgidFiles: { _ in [] }, keyFile: { .init(path: $0, content: .bytes(256)) },
      machine: { nil },
      deviceStatus: { DeviceStatus(output: "Model: Net\nHB interval: 10000ms") })
  }

  @Test(arguments: Change.allCases) func `the refusal offers a restart`(change: Change) throws {
    let edit = try bench.editor().prepare(change.request)
    #expect(edit.objections.hazards.map(\.id) == [change.hazard])
    let situation = Situation(request: change.request, edit: edit)
    let options = ChangePlan.Options(
      perChange: PerChangeOptions(bench.options), reachesOthers: true, leavesOthers: false)
    let error = #expect(throws: SafeEditError.self) {
      try ChangePlan(for: situation, allowing: [], options)
    }
    guard case .refused(let refused) = error else { throw try #require(error) }
    #expect(refused.missingMethod == .restart)
    let plan = try ChangePlan(for: situation, allowing: .restart, options)
    #expect(plan.phases == (change == .hash ? [.stopAll] : [.write, .restart]))
  }

  @Test(arguments: Change.allCases)
  mutating func `a stopped cluster, a job that has begun and a rollback go on`(change: Change)
    throws
  {
    #expect(try bench.editor(withCluster: false).prepare(change.request).objections.isEmpty)
    let step = try bench.editor().acting(as: .jobStep(id: "job", managesShortTimers: true))
    #expect(try step.prepare(change.request).objections.hazards.isEmpty)
    bench.options.waiveChecksForRollback()
    #expect(try bench.editor().prepare(change.request).objections.hazards.isEmpty)
  }
}
