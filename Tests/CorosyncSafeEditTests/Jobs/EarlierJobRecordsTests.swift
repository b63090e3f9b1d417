import CorosyncConf
import CorosyncStore
import FoundationEssentials
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Jobs that a program of an earlier release left unfinished are understood by this one.
struct EarlierJobRecordsTests {
  /// A directory of `Tests/Records/2`, and what the program that left it was doing.
  struct Case: CustomTestStringConvertible {
    let name: String
    let command: String
    let request: ClusterJob
    let steps: [String]
    var canBeUndone = true

    var testDescription: String { name }
  }

  private static func restartSteps(of daemons: String) -> [String] {
    ["dos", "tres", "uno"].map { "restart \(daemons) on \($0)" }
      + ["wait until all nodes have rejoined"]
  }

  static let cases = [
    Case(
      name: "join", command: "node add cuatro --addr 10.10.0.4 --start",
      request: .addNode(AddNode(name: "cuatro", id: nil, addresses: [0: "10.10.0.4"])),
      steps: [
        "add cuatro to the file", "stop any standalone corosync there", "copy the file and the key",
        "start corosync, and wait until all nodes have joined", "keep cuatro in the file",
        "enable corosync at boot",
      ]),
    Case(
      name: "leave", command: "node remove tres --stop --with-files",
      request: .removeNodes(["tres"], puttingFilesAside: true),
      steps: ["stop and disable the cluster services on tres", "remove tres from the file"]),
    Case(
      name: "key-renew", command: "key renew", request: .renewKey,
      steps: [
        "copy a new key to all members", "use the new key", "replace the old key",
        "read the key from its usual file", "remove the temporary key file",
      ], canBeUndone: false),
    Case(
      name: "restart", command: "restart", request: .restart(), steps: restartSteps(of: "corosync")),
    Case(
      name: "restart-pacemaker", command: "set quorum.wait_for_all 1 --restart",
      request: .restart(),
      steps: ["put Pacemaker into maintenance mode, so that its resources keep running"]
        + restartSteps(of: "corosync and Pacemaker") + ["take Pacemaker out of maintenance mode"]),
    Case(
      name: "device-setup", command: "qdevice setup qnetd", request: .setUpDevice(host: "qnetd"),
      steps: [
        "create the certificates", "add the device to the file",
        "start corosync-qdevice, and wait until it votes", "enable corosync-qdevice at boot",
        "remove the old certificates",
      ]),
  ]

  private func jobFolder(of bench: TwinBench) throws -> JobFolder {
    JobFolder(in: try bench.store().journal.directory, clock: SystemClock())
  }

  private func record(of bench: TwinBench) throws -> JobRecord {
    try #require(try jobFolder(of: bench).record())
  }

  /// Decoding alone would not notice an optional field that was renamed.
  @Test(arguments: cases)
  func everyFieldIsRead(_ earlier: Case) throws {
    let bench = try TwinBench(records: "2/\(earlier.name)")
    let record = try record(of: bench)
    let job = try #require(record.job)
    let stored = try CommandFile.text(bench.folder["state/job/record"])
    #expect(try JSONFields(of: Data(stored.utf8)).missing(in: record) == [])
    #expect(try JSONFields(of: record.details).missing(in: job) == [])
  }

  @Test(arguments: [
    "4/renumbering-quorate", "4/renumbering-all", "4/separation", "4/device-move",
    "5/device-timeout", "7/device-setup",
  ])
  func everyFieldIsRead(ofCluster name: String) throws {
    try expectEveryField(ofRecordIn: "\(name)/uno")
  }

  @Test func everyFieldOfPacemakersStateIsRead() throws {
    try expectEveryField(ofRecordIn: "6/restart-pacemaker")
    let bench = try TwinBench(records: "6/restart-pacemaker")
    let snapshot = try #require(try jobFolder(of: bench).pacemakerSnapshot())
    let stored = try CommandFile.read(bench.folder["state/job/pacemaker"])
    #expect(try JSONFields(of: Data(stored)).missing(in: snapshot) == [])
    #expect(snapshot.pending?.contains { $0.key.name == "rack" && $0.value == "4" } == true)
    #expect(!snapshot.forecast.current.isEmpty)
  }

  private func expectEveryField(ofRecordIn folder: String) throws {
    let path = Repository.path("Tests/Records/\(folder)/state/job/record")
    let stored = Data(try CommandFile.read(path))
    let record = try JSONDecoder().decode(JobRecord.self, from: stored)
    #expect(try JSONFields(of: stored).missing(in: record) == [])
    let details = try JSONFields(of: record.details)
    if let repair = record.repair {
      #expect(try details.missing(in: repair) == [])
    } else {
      let job = try #require(record.job)
      #expect(try details.missing(in: job) == [])
    }
  }

  @Test(arguments: cases)
  func theJobHasItsSteps(_ earlier: Case) throws {
    let job = try #require(try record(of: TwinBench(records: "2/\(earlier.name)")).job)
    #expect((job.steps + job.finalSteps).map(\.title) == earlier.steps)
  }

  @Test(arguments: cases)
  func theSameRequestIsRecognized(_ earlier: Case) throws {
    #expect(
      try record(of: TwinBench(records: "2/\(earlier.name)")).subject == earlier.request.subject)
  }

  @Test(arguments: cases)
  func otherChangesAreRefusedWithAdvice(_ earlier: Case) throws {
    let bench = try TwinBench(records: "2/\(earlier.name)")
    let before = try bench.text()
    let error = #expect(throws: SafeEditError.self) { try bench.setToken() }
    let objection = try #require(error?.reasons.first)
    #expect(objection.id == UnfinishedJob.objectionID)
    #expect(objection.message.contains("corosync-edit \(earlier.command)"))
    #expect(objection.advice.contains("to continue: corosync-edit recover"))
    #expect(objection.advice.contains("corosync-edit recover --back") == earlier.canBeUndone)
    #expect(try bench.text() == before)
  }

  @Test func theUnconfirmedChangeOfAJoinBelongsToItsJob() throws {
    let bench = try TwinBench(records: "2/join")
    let entry = try #require(try bench.editor().openEntries().first)
    #expect(try entry.change.job == record(of: bench).id)
    #expect(entry.deadline != nil)
  }

  @Test func anInterruptedRepairSaysWhichServicesItOwes() throws {
    let bench = try TwinBench(records: "3/repair")
    let record = try record(of: bench)
    let stored = try CommandFile.text(bench.folder["state/job/record"])
    #expect(try JSONFields(of: Data(stored.utf8)).missing(in: record) == [])
    let repair = try JSONDecoder().decode(RepairRecord.self, from: record.details)
    #expect(record.isOfRepair && repair.heldBack == nil)
    #expect(repair.services == ["tres": [.pacemaker]])
    #expect(try jobFolder(of: bench).unfinishedJob(besides: nil) == nil)
  }

  /// `recover` has nothing to do for such a record, so a refusal would have no way out.
  @Test func anInterruptedRepairBlocksNoChange() throws {
    let bench = try TwinBench(records: "3/repair")
    let outcome = try bench.run(.operations([SetKey("totem.token", to: "6000")]))
    #expect(outcome.result == .verified)
  }

  @Test func aNewMachineKnowsWhichFilesARollbackRemoves() throws {
    let bench = try TwinBench(records: "2/join-newcomer")
    #expect(try record(of: bench) == record(of: TwinBench(records: "2/join")))
    let replaced = try #require(try jobFolder(of: bench).replacedFiles())
    #expect(replaced.configuration == nil)
    #expect(replaced.newKey == "/etc/corosync/authkey")
  }
}

/// The paths of all fields of a JSON value.
private struct JSONFields: Decodable {
  private var paths: Set<String> = []

  init(of json: Data) throws { self = try JSONDecoder().decode(Self.self, from: json) }

  init(from decoder: any Decoder) {
    if let object = try? [String: Self](from: decoder) {
      for (name, value) in object {
        paths.insert(name)
        paths.formUnion(value.paths.map { "\(name).\($0)" })
      }
    } else if let array = try? [Self](from: decoder) {
      paths = Set(array.flatMap(\.paths))
    }
  }

  /// Returns the paths that the JSON of a value lacks.
  func missing(in value: some Encodable) throws -> Set<String> {
    paths.subtracting(try Self(of: JSONEncoder().encode(value)).paths)
  }
}
