import CorosyncConf
import Testing

/// Changes that corosync reloads, but that need a restart to be safe.
struct RestartHazardTests {
  private static let hashOnly = "crypto_hash: sha256"

  private func cryptoHazards(from old: String, to new: String, nodes: Int = 2) -> [Hazard] {
    func file(_ lines: String) -> Configuration {
      PlanFile().with { file in
        file.totem += "\n\(lines)"
        file.nodes = Array(file.nodes.prefix(nodes))
      }.configuration
    }
    return Plan(from: file(old), to: file(new)).hazards.filter { $0.remedy == .fullStop }
  }

  @Test(arguments: [
    "", "crypto_hash: sha512", "\(hashOnly)\ncrypto_model: openssl", "\(hashOnly)\nkeyfile: /k",
  ])
  func `crypto settings with only a hash change in neither direction`(other: String) {
    #expect(cryptoHazards(from: Self.hashOnly, to: other).map(\.id) == ["hash-without-cipher"])
    #expect(cryptoHazards(from: other, to: Self.hashOnly).map(\.id) == ["hash-without-cipher"])
    #expect(cryptoHazards(from: Self.hashOnly, to: other, nodes: 1).isEmpty)
  }

  @Test(arguments: [
    ("secauth: on", "cipher-switched-alone"),
    ("secauth: on\ncrypto_hash: sha512", "hash-without-cipher"),
  ])
  func `a cipher is added with a restart, whatever the hash`(new: String, id: String) throws {
    let hazards = cryptoHazards(from: Self.hashOnly, to: new)
    #expect(hazards.map(\.id.rawValue) == [id])
    #expect(try #require(hazards.first).advice.contains("--restart"))
  }

  @Test(arguments: [
    (hashOnly, "\(hashOnly)\ntoken: 5000"), (hashOnly, "\(hashOnly)\ncrypto_cipher: none"),
    ("", "secauth: on"), ("secauth: on", "secauth: on\ncrypto_hash: sha512"),
  ])
  func `other changes need no restart`(old: String, new: String) {
    #expect(cryptoHazards(from: old, to: new).isEmpty)
  }

  struct Timeouts {
    /// The timeouts in the files; nil for a file without a device.
    let old: UInt32?
    let new: UInt32
    var running: UInt32?
    var nodes = 2
    let losesVote: Bool
  }

  @Test(arguments: [
    Timeouts(old: 10000, new: 6000, losesVote: true),
    Timeouts(old: 10000, new: 6001, losesVote: false),
    Timeouts(old: 10000, new: 1000, nodes: 1, losesVote: false),
    Timeouts(old: 7000, new: 5000, running: 10000, losesVote: true),
    Timeouts(old: 30000, new: 10000, running: 10000, losesVote: false),
    Timeouts(old: 2000, new: 2000, running: 10000, losesVote: false),
    Timeouts(old: 2000, new: 3000, running: 10000, losesVote: false),
    Timeouts(old: nil, new: 2000, losesVote: false),
    Timeouts(old: nil, new: 2000, running: 10000, losesVote: true),
    Timeouts(old: .max, new: .max - 1, losesVote: false),
  ])
  func `a lower device timeout is compared with the running one`(timeouts: Timeouts) {
    func file(_ timeout: UInt32?) -> Configuration {
      let device = timeout.map { "device {\nmodel: net\ntimeout: \($0)\nnet {\nhost: q\n}\n}\n" }
      return PlanFile().with { file in
        file.rest = "quorum {\nprovider: corosync_votequorum\n\(device ?? "")}"
        file.nodes = Array(file.nodes.prefix(timeouts.nodes))
      }.configuration
    }
    var subject = HazardSubject(from: file(timeouts.old), to: file(timeouts.new))
    subject.runningDeviceTimeout = timeouts.running
    let plan = Plan(subject)
    #expect((plan.subjectOfRestart == "corosync-qdevice") == timeouts.losesVote)
    #expect(!plan.needsFullStop)
  }
}
