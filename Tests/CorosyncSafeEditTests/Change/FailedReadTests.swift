import CorosyncConf
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// What can't be read is no all-clear.
struct FailedReadTests {
  @Test func aTruncatedJobRecordBlocksChanges() throws {
    let bench = try TwinBench()
    try bench.setToken(4000)
    let before = try bench.text()
    try bench.folder.makeFolder("state/job")
    _ = try bench.folder.write("state/job/record", #"{"run":{"job":"#)
    let error = #expect(throws: SafeEditError.self) { try bench.setToken() }
    #expect(error?.reasons.map(\.id) == [UnfinishedJob.objectionID])
    #expect(try bench.text() == before)
  }

  private func state(in bench: TwinBench, file: String) -> MachineState {
    .here(
      askingDaemon: false, file: bench.folder[file], stateDirectory: FilePath(bench.folder["state"])
    )
  }

  @Test func anUnreadableFileIsNotMissing() throws {
    let bench = try TwinBench()
    try bench.folder.makeFolder("directory")
    #expect(state(in: bench, file: "absent").fileFault == nil)
    let fault = try #require(state(in: bench, file: "directory").fileFault)

    var machine = DoctorTests.state(3, file: nil)
    machine.report.fileFault = fault
    machine.hasRemovedFile = true
    let causes = Diagnosis(of: [DoctorTests.state(1).state, machine.state], here: "tres")
      .report(on: "tres").causes
    #expect(causes.map(\.kind) == [.fileRefused])
    #expect(causes.first?.problem.hasSuffix("can't be read: Is a directory") == true)
  }

  @Test func aTruncatedJobRecordIsReportedWithoutAFile() throws {
    let bench = try TwinBench()
    try bench.setToken(4000)
    #expect(state(in: bench, file: "absent").jobFault == nil)
    try bench.folder.makeFolder("state/job")
    _ = try bench.folder.write("state/job/record", #"{"run":{"job":"#)

    var machine = DoctorTests.state(3, file: nil).state
    machine.jobFault = state(in: bench, file: "absent").jobFault
    #expect(
      Diagnosis(of: [machine], here: "tres").report(on: "tres").causes.first?.kind
        == .changeUnfinished)
  }
}
