import CorosyncConf
import CorosyncReport
import Dispatch
import Synchronization
import TestSupport
import Testing

/// `--fix` loses nothing that a user wrote, whatever is wrong with the file.
@Suite(.slow) struct HarmlessFixTests {
  /// Typical files: two nodes with a device, and three nodes with two links and old leftovers.
  private static let files: [[UInt8]] = [
    goodFile,
    """
    totem {
      version: 2
      config_version: 4
      cluster_name: db
      crypto_cipher: aes256
      crypto_hash: sha256
      interface {
        linknumber: 0
        knet_link_priority: 10
      }
      interface {
        linknumber: 1
        bindnetaddr: 10.1.0.0
        knet_link_priority: 20
      }
    }

    nodelist {
      node {
        ring0_addr: 10.0.0.01
        ring1_addr: 10.1.0.1
        name: uno
        nodeid: 1
        quorum_votes: 1
      }

      node {
        ring0_addr: 10.0.0.2
        ring1_addr: 10.1.0.2
        name: dos
        nodeid: 2
        quorum_votes: 1
      }

      node {
        ring0_addr: 10.0.0.3
        ring1_addr: 10.1.0.3
        name: tres
        nodeid: 3
        quorum_votes: 1
      }
    }

    quorum {
      provider: corosync_votequorum
      expected_votes: 3
      wait_for_all: 1
    }

    logging {
      to_syslog: yes
      fileline: no
      logger_subsys {
        subsys: QUORUM
        debug: off
      }
    }

    service {
      name: pacemaker
      ver: 1
    }

    """,
    """
    logging {
      debug: off
      to_syslog: yes
    }
    nodelist {
      node {
        name: alfa
        nodeid: 1
        ring0_addr: 10.5.0.1
      }
      node {
        name: beta
        nodeid: 2
        ring0_addr: 10.5.0.2
      }
    }
    quorum {
      provider: corosync_votequorum
      device {
        model: net
        votes: 1
        net {
          algorithm: ffsplit
          host: 10.5.0.9
          tie_breaker: lowest
        }
      }
    }
    totem {
      cluster_name: lab
      config_version: 2
      ip_version: ipv4-6
      secauth: on
      version: 2
    }
    """,
  ].map { Array($0.utf8) }

  @Test func nothingIsLostFromFilesWithWrongLines() {
    let seed = SplitMix64.seed(default: 10)
    let every = Self.files.flatMap { file in
      (0...file.count { $0 == 0x0A }).flatMap { line in
        LineMutation.allCases.map { $0.apply(to: file, line: line, other: 0) }
      }
    }
    let files = every + LineMutation.some(2000 - every.count, of: Self.files, seed: seed)
    let named = files.enumerated().map { ("seed \(seed), file \($0)", $1) }
    expectNothingLost(TestRun.inputs(named, every: 11), repairs: TestRun.rounds(50, few: 2))
  }

  @Test(.enabled(if: Corpus.isAvailable, "\(Corpus.reason)"))
  func nothingIsLostFromRealFiles() throws {
    // None of them has a fault with a safe repair.
    expectNothingLost(try Corpus.files.get().map { ($0.name, $0.bytes) }, repairs: 0)
  }

  /// The visible characters of a file, sorted, without those that end or enclose values elsewhere.
  private static func visible(_ bytes: [UInt8]) -> [UInt8] {
    bytes.filter { (0x21..<0x7F).contains($0) && !";\"'".utf8.contains($0) }.sorted()
  }

  /// Repairs files, and expects a least number of repairs, or the test would prove nothing.
  private func expectNothingLost(_ files: [(name: String, bytes: [UInt8])], repairs least: Int) {
    let linter = Linter(LintOptions())
    var options = LintOptions()
    options.selected = Set(RuleSet.rule("quoted-value")?.ids ?? [])
    let layoutLinter = Linter(options)
    let failures = Mutex<[String]>([])
    let repairs = Mutex(0)
    DispatchQueue.concurrentPerform(iterations: files.count) { index in
      let (name, written) = files[index]
      // A repair that puts text on its own lines changes only the places of characters.
      let layout = FixRun(
        LintSource(name: "x", bytes: written), with: layoutLinter, allowingUnsafe: false)
      let bytes = layout.bytes
      if Self.visible(bytes) != Self.visible(written) {
        failures.withLock { $0.append("\(name): \(String(decoding: bytes, as: UTF8.self))") }
      }
      let run = FixRun(LintSource(name: "x", bytes: bytes), with: linter, allowingUnsafe: false)
      let lost = WrittenSettings(bytes).lost(in: run.bytes, reportedBy: run.applied.map(\.message))
      repairs.withLock { $0 += run.applied.count }
      if lost.isEmpty && (run.applied.isEmpty || Document(bytes).isWellFormed) { return }
      failures.withLock {
        $0.append(
          "\(name): \(lost) lost by \(run.applied)\n\(String(decoding: bytes, as: UTF8.self))")
      }
    }
    let (found, count) = (failures.withLock { $0 }, repairs.withLock { $0 })
    print("\(count) safe repairs in \(files.count) files")
    #expect(found.isEmpty, "\(found.count): \(found.prefix(5).joined(separator: "\n"))")
    #expect(count >= least)
  }
}
