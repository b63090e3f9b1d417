import FoundationEssentials
import Testing

@testable import CorosyncSafeEdit

/// The way of a machine's state through the messages between nodes.
struct MachineStateTests {
  private struct Ignored: Decodable {
    init(from decoder: any Decoder) {}
  }

  private func fields(of value: some Encodable) throws -> Set<String> {
    Set(try JSONDecoder().decode([String: Ignored].self, from: JSONEncoder().encode(value)).keys)
  }

  @Test func aPartIsKnownNotAskedOrFailed() throws {
    let message = JobMachineState(
      report: DoctorTests.state(1).report, record: nil, hasRunner: false, hasReplacedFiles: false,
      hasOpenChange: true, journalFault: "damaged", services: [:], keys: [:])
    let state = try #require(message.state(answering: .init(keys: ["/absent"])))
    #expect(state.keyChecksums == .known([:]))
    #expect(state.services == .notAsked)
    #expect(state.hasOpenChange.failure?.message == "damaged" && state.mayHaveOpenChange)
    #expect(message.state(answering: .init(services: [.pacemaker])) == nil)
  }

  @Test func theAnswerToDoctorKeepsItsFields() throws {
    var state = DoctorTests.state(1).state
    state.workloads = .known(Workloads(hasSBDDisk: true))
    let message = DoctorMachineState(state: state)
    #expect(try fields(of: message).isSuperset(of: ["machine", "sight", "time", "workloads"]))
    #expect(try fields(of: state).isDisjoint(with: ["diagnostics", "workloads", "services"]))
    let received = try JSONDecoder().decode(
      DoctorMachineState.self, from: JSONEncoder().encode(message))
    #expect(received.state == state)
  }
}
