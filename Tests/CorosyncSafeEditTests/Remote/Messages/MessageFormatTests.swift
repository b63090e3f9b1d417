import CorosyncStore
import FoundationEssentials
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The nodes of a cluster may run different releases, so their messages keep their encoded form.
struct MessageFormatTests {
  private static let types: [any (Codable & Sendable).Type] = [
    NodeGreeting.self, NodeTaskEnvelope.self, NodeAnswerEnvelope.self,
    // The output of the tasks of machines.
    DependentUnits.self, DoctorMachineState.self, JoinProgress.self, MachineState.self,
    MemberChange.Progress.self, PacemakerForecast.self, PacemakerNodeAttribute.self,
    PacemakerSnapshot.self, PendingRestart.self, PortableFileAccess.self, RepairFacts.self,
    NameLookups.self, SeparationBackup.self, SeparationFacts.self, Workloads.self,
    // Parts with many cases, for each of which the whole message would be repeated.
    FirewallTool.self, InitSystem.self, LogEvent.self, MachineTask.self, ObservedSettings.self,
    PacketFilterEvidence.self, PathSample.self, RepairTask.self, LinkEndpoint.self,
  ]

  /// This fails if a case or a field is renamed or removed, or if a new field is not optional.
  @Test func `every recorded message is read, and written again in the same form`() throws {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    var names: Set<Substring> = []
    for line in try Repository.lines("Tests/Promises/messages.txt") where !line.isEmpty {
      let name = line.prefix { $0 != " " }
      let json = line.dropFirst(name.count + 1)
      guard let type = Self.types.first(where: { "\($0)" == name }) else {
        Issue.record("\(name) is not in the list of types")
        continue
      }
      let message = try JSONReader.decode(type, from: Array(json.utf8))
      #expect(String(decoding: try encoder.encode(message), as: UTF8.self) == json, "\(name)")
      names.insert(name)
    }
    #expect(names.count == Self.types.count)
  }
}
