import CorosyncConf
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// What can't be read is no all-clear.
struct FailedReadTests {
  @Test func aTruncatedJobRecordBlocksChanges() throws {
    let bench = try Bench()
    try bench.setToken(4000)
    let before = try bench.text()
    try bench.folder.makeFolder("state/job")
    _ = try bench.folder.write("state/job/record", #"{"run":{"job":"#)
    let error = #expect(throws: SafeEditError.self) { try bench.setToken() }
    #expect(error?.reasons.map(\.id) == [UnfinishedJob.objectionID])
    #expect(try bench.text() == before)
  }
}
