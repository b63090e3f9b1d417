import CorosyncConf
import TestSupport
import Testing

/// A file that the daemon accepts is also accepted after each operation.
@Suite(.enabled(if: HiddenDaemon.isAvailable, "\(HiddenDaemon.reason)"))
struct OperationDaemonTests {
  private static let files = TestRun.rounds(30, few: 8)

  @Test func whatWasTakenIsTakenAfterEveryOperation() throws {
    let seed = SplitMix64.seed(default: 3)
    var generator = ConfigurationGenerator(seed: seed)
    var trials = OperationTrials()
    for number in 0..<Self.files {
      let document = Document(generator.next(), release: .debian12)
      trials.add(document, name: "seed \(seed), file \(number)", seed: seed &+ UInt64(number))
    }
    try trials.expectTaken()
    print("generated: \(trials.summary)")
    let minimum = TestRun.rounds(6)
    #expect(trials.counts.values.allSatisfy { $0.done >= minimum }, "\(trials.summary)")
  }
}

/// All operations on all files of the corpus.
///
/// Other bytes stay, the map changes as expected, the inverse undoes the change, and the daemon
/// accepts the result if it accepted the file.
@Suite(.enabled(if: Corpus.isAvailable, "\(Corpus.reason)"))
struct OperationCorpusTests {
  @Test func everyOperationOnEveryFile() throws {
    let files = try Corpus.files.get()
    #expect(files.count > 100)
    var trials = OperationTrials()
    trials.requiresInverse = false
    for (number, file) in TestRun.inputs(files.enumerated(), every: 4) {
      let document = Document(file.bytes, release: .debian12)
      trials.add(document, name: file.name, seed: UInt64(number))
    }
    let minimum = TestRun.rounds(6)
    #expect(trials.counts.values.allSatisfy { $0.done >= minimum }, "\(trials.summary)")
    if HiddenDaemon.isAvailable { try trials.expectTaken() }
    print("corpus: \(trials.summary)")
  }
}

/// Runs operations on files, and counts the results.
private struct OperationTrials {
  struct Count {
    var done = 0
    var refused = 0
  }

  var requiresInverse = true

  /// The counts, by the names of the rows.
  private(set) var counts: [String: Count] = [:]
  private var results: [(name: String, before: Int, after: Document)] = []
  private var originals: [Document] = []
  private var taken = 0

  var summary: String {
    counts.sorted { $0.key < $1.key }
      .map { "\($0.key): \($0.value.done) done, \($0.value.refused) refused" }
      .joined(separator: "; ") + "; \(taken) of \(results.count) results judged and taken"
  }

  /// Tries all operations on a file.
  mutating func add(_ document: Document, name: String, seed: UInt64) {
    originals.append(document)
    for row in OperationRow.all {
      var choice = TrialChoice(seed: seed)
      var check = OperationCheck(row: row, document: document, name: name)
      check.requiresInverse = requiresInverse
      switch check.run(&choice) {
      case .notTried: break
      case .refused: counts["\(row)", default: Count()].refused += 1
      case .done(let after):
        counts["\(row)", default: Count()].done += 1
        results.append(("\(row): \(name)", originals.count - 1, after))
      }
    }
  }

  /// Expects that the daemon accepts each result whose original file it accepts.
  mutating func expectTaken() throws {
    let before = try FileJudge.refusals(of: originals.map(FileJudge.Case.init))
    let judged = results.filter { before[$0.before] == nil }
    let after = try FileJudge.refusals(of: judged.map { FileJudge.Case($0.after) })
    for (result, refusal) in zip(judged, after) {
      if refusal == nil { taken += 1 }
      #expect(
        refusal == nil,
        "\(result.name): \(refusal ?? "")\n\(visible(originals[result.before].bytes))\n->\n\(visible(result.after.bytes))"
      )
    }
    print("\(before.count { $0 == nil }) of \(before.count) files are taken as they are")
    #expect(!judged.isEmpty)
  }
}

/// All operations on generated files.
///
/// Other bytes stay, the map changes as expected, and the inverse undoes the change.
@Suite(.slow) struct OperationPropertyTests {
  private static let files = TestRun.rounds(400, few: 20)

  @Test(arguments: OperationRow.all)
  func changesWhatIsMeantAndNothingElse(_ row: OperationRow) {
    let seed = SplitMix64.seed(default: 20_261_128)
    var generator = ConfigurationGenerator(seed: seed)
    var choice = TrialChoice(seed: seed)
    var done = 0
    var refusals: [String: Int] = [:]
    for number in 0..<Self.files {
      let document = Document(generator.next(), release: .debian12)
      let check = OperationCheck(row: row, document: document, name: "seed \(seed), file \(number)")
      switch check.run(&choice) {
      case .notTried: break
      case .refused(let error): refusals["\(error)", default: 0] += 1
      case .done: done += 1
      }
    }
    print("\(row): done on \(done) of \(Self.files) generated files; refused: \(refusals)")
    // The share of a few files varies too much.
    let share = TestRun.level == .all ? row.share : 1
    #expect(done * 100 >= share * Self.files, "done on \(done) files, seed \(seed)")
  }
}

/// Has the real daemon check files, each on its own host.
enum FileJudge {
  /// A file, and the host on which it is checked.
  struct Case {
    let bytes: [UInt8]

    /// The name of the host; `address` is its address, with the prefix length.
    let host: String
    let address: String

    /// The content of the host's `/etc/hosts`.
    let hosts: String
  }

  /// The output of `corosync -t` for each file, in their order; nil if it accepts the file.
  static func refusals(of cases: [Case]) throws -> [String?] {
    let folder = try CommandFolder()
    for (number, judged) in cases.enumerated() {
      try folder.write("\(number).conf", judged.bytes)
      try folder.write("\(number).host", "\(judged.host)\n\(judged.address)\n")
      try folder.write("\(number).hosts", judged.hosts)
    }
    let result = try CommandProcess.run(
      ["/bin/bash", "-c", script, "judge", folder.path], within: .seconds(600))
    guard result.status == 0 else { throw CommandFailure("the judge failed: \(result)") }
    return try cases.indices.map { number in
      let status = try CommandFile.text(folder["\(number).status"])
      return status == "0\n" ? nil : try CommandFile.text(folder["\(number).out"])
    }
  }

  /// Checks each file in its own namespaces, which hide the settings of the machine.
  private static let script = #"""
    set -e
    one='
      { read -r name; read -r address; } <"$0.host"
      hostname "$name" 2>/dev/null || hostname uno
      ip link set lo up
      ip address add "$address" dev lo 2>/dev/null || true
      for d in /var/lib/corosync /var/log /run /dev/shm /etc/corosync; do
        mount -t tmpfs tmpfs "$d"
      done
      mkdir -p /var/log/corosync /var/log/cluster /run/here
      cd /run/here
      head -c 256 /dev/zero >/etc/corosync/authkey
      cp "$0.hosts" /run/hosts
      : >/run/resolv.conf
      mount --bind /run/hosts /etc/hosts
      mount --bind /run/resolv.conf /etc/resolv.conf
      status=0
      timeout -s KILL 5 corosync -t -c "$0.conf" >"$0.out" 2>&1 || status=$?
      echo "$status" >"$0.status"
    '
    find "$1" -name "*.conf" -print0 | sed -z "s/\.conf$//" |
      xargs -0 -P 3 -n 1 unshare --mount --net --uts --propagation private bash -ec "$one"
    """#
}

extension FileJudge.Case {
  /// A file on the host of its first node, on which every host name of the node list has an
  /// address.
  init(_ document: Document) {
    let nodes = Configuration(document).nodes
    let first = nodes.first
    let ring0 = first?.addresses[.lowest]?.value ?? ""
    let literal = IPAddress(ring0).map { "\($0)" }
    let names = nodes.flatMap { $0.addresses.values }.map(\.value)
      .filter { IPAddress($0) == nil && !$0.isEmpty && !$0.contains { " \t#".contains($0) } }
    let hosts = Set(names).sorted().enumerated()
      .map { "10.200.0.\($0.offset % 250 + 1) \($0.element)\n" }
    self.init(
      bytes: document.bytes,
      host: first?.name?.value ?? (literal == nil && !ring0.isEmpty ? ring0 : "uno"),
      address: literal.map { $0.contains(":") ? "\($0)/64" : "\($0)/24" } ?? "10.200.0.1/24",
      hosts: "127.0.0.1 localhost\n" + hosts.joined())
  }
}
