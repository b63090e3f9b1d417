import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

/// A machine named atlas at 10.0.0.1 has a file whose only node is uno.
struct RenamedHostTests {
  @Test(arguments: [
    ("10.0.0.1", false, true), ("own", false, true), ("gone", true, true),
    // uno has removed atlas.
    ("10.0.0.2", false, false), ("other", true, false), ("gone", false, false),
  ])
  func aFormerPeerIsNotThisMachine(address: String, lacksDirectory: Bool, isRenamed: Bool) {
    let text = "nodelist {\nnode {\nname: uno\nnodeid: 1\nring0_addr: \(address)\n}\n}\n"
    let hosts = ["own": ["10.0.0.1"], "other": ["10.0.0.2"]]
    func resolve(_ name: String) -> [IPAddress] { (hosts[name] ?? []).compactMap { IPAddress($0) } }
    let host = RenamedHost(
      "atlas", in: Configuration(Document(Array(text.utf8))), addresses: resolve("own"),
      lacksDirectory: lacksDirectory, resolve: resolve)
    #expect((host != nil) == isRenamed)
  }
}
