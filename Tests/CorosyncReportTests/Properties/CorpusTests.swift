import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

/// Every file of the corpus, compared with the result of corosync 3.1.7 for it.
struct CorpusTests {
  @Test func theOwnFilesAreThere() throws { #expect(try Corpus.ownFiles.get().count >= 12) }

  @Test(.enabled(if: Corpus.isAvailable, "\(Corpus.reason)"))
  func theFilesOfPublicProjectsAreThere() throws {
    let files = try Corpus.files.get()
    #expect(files.count > 100)
    #expect(files.contains { $0.isAccepted } && files.contains { $0.isParserError })
  }

  @Test(arguments: Corpus.entries) func readingAndPrintingIsTheIdentity(_ entry: Corpus.Entry) {
    let document = Document(entry.bytes, release: .debian12)
    #expect(document.bytes == entry.bytes)
    #expect(document.lines.flatMap { document[$0.range] } == entry.bytes)
  }

  @Test(arguments: Corpus.entries)
  func theParserRefusesWhatTheDaemonsParserRefusesAtTheSameLine(_ entry: Corpus.Entry) {
    let refusal = Projection(Document(entry.bytes, release: .debian12)).firstRefusal
    #expect((refusal != nil) == entry.isParserError, "\(entry.message)")
    #expect(refusal?.daemonLine == (entry.isParserError ? entry.refusedLine : nil))
  }

  @Test(arguments: Corpus.entries)
  func everyOtherRefusalIsOfAKnownLaterStage(_ entry: Corpus.Entry) {
    let isKnown = Self.laterStages.contains { entry.message.contains($0) }
    #expect(entry.isAccepted || entry.isParserError || isKnown, "\(entry.message)")
  }

  @Test(arguments: Corpus.entries)
  func noRuleOfTheReadingStageComplainsOfAnAcceptedFile(_ entry: Corpus.Entry) {
    let configuration = Configuration(Document(entry.bytes, release: .debian12))
    let rules = RuleSet(RuleSet.standard.rules.filter { $0.stage == .parse })
    let findings = rules.check(configuration)
    if entry.isParserError {
      #expect(!findings.isEmpty)
    } else {
      // If a template has values that the daemon refuses later, only the rule for templates reports
      // it.
      #expect(findings.allSatisfy { $0.rule == "template" })
    }
  }

  @Test(arguments: Corpus.entries)
  func layingOutKeepsTheMeaningAndIsDoneOnce(_ entry: Corpus.Entry) throws {
    let document = Document(entry.bytes, release: .debian12)
    guard document.isWellFormed else { return }
    let result = try FormatDocument().apply(to: document)
    #expect(
      Projection(result).entries.map(\.description)
        == Projection(document).entries.map(\.description))
    #expect(try FormatDocument().edits(in: DocumentIndex(result)).isEmpty)
  }

  /// Messages of the daemon after it has read the file: about the host, about addresses, and about
  /// keys that exclude each other.
  private static let laterStages = [
    "No valid name found for local host",
    "No interfaces defined",
    "failed to parse bindnet address",
    "appears twice in corosync.conf",
    "for a multi-link configuration, all nodes must have a 'name' attribute",
    "crypto_cipher & crypto_hash are only valid for the Knet transport.",
    "crypto_cipher requires crypto_hash",
  ]
}

/// The repairs of `lint` on every file of the corpus.
struct CorpusFixTests {
  @Test(arguments: Corpus.entries, [false, true])
  func aSecondRunChangesNothing(_ entry: Corpus.Entry, isUnsafe: Bool) {
    let first = run(entry.bytes, isUnsafe)
    #expect(first.applied.isEmpty == (first.bytes == entry.bytes))
    let second = run(first.bytes, isUnsafe)
    #expect(second.applied.isEmpty, "\(second.applied)")
    #expect(second.bytes == first.bytes)
  }

  @Test(arguments: Corpus.entries)
  func theMapStaysUnlessARepairSaysOtherwise(_ entry: Corpus.Entry) {
    let run = run(entry.bytes, false)
    guard run.applied.allSatisfy({ !$0.changesMap }) else { return }
    #expect(loaded(run.bytes) == loaded(entry.bytes), "\(run.applied)")
  }

  @Test(arguments: Corpus.entries) func safeRepairsMakeNoFileRefused(_ entry: Corpus.Entry) {
    var options = LintOptions()
    options.release = .debian12
    options.daemonOnly = true
    let (before, after) = (entry.bytes, run(entry.bytes, false).bytes)
    let errors = [before, after].map {
      Linter(options).lint(LintSource(name: entry.name, bytes: $0)).findings
    }
    #expect(errors[1].count <= errors[0].count, "\(errors[1].map(\.message))")
  }

  private func run(_ bytes: [UInt8], _ isUnsafe: Bool) -> FixRun {
    var options = LintOptions()
    options.release = .debian12
    return FixRun(
      LintSource(name: "corosync.conf", bytes: bytes), with: Linter(options),
      allowingUnsafe: isUnsafe)
  }

  /// The keys with their values; nil if the daemon's parser refuses the file.
  private func loaded(_ bytes: [UInt8]) -> [String]? {
    let projection = Projection(Document(bytes, release: .debian12))
    return projection.firstRefusal == nil ? projection.entries.map(\.description).sorted() : nil
  }
}

/// The quorum device, added to and removed from files of public projects.
@Suite(.enabled(if: Corpus.isAvailable, Comment(rawValue: Corpus.reason)))
struct DeviceOperationTests {
  /// Every file without a device to which one can be added.
  @Test(arguments: [DeviceAlgorithm.ffsplit, .lms])
  func removingWhatWasAddedGivesTheMeaningBack(_ algorithm: DeviceAlgorithm) throws {
    var added = 0
    for entry in Corpus.entries where entry.isAccepted {
      let before = Document(entry.bytes, release: .debian12)
      let operation = AddDevice(host: "qnetd.example.org", algorithm: algorithm)
      let after: Document
      do throws(EditError) { after = try operation.apply(to: before) } catch {
        guard case .refused = error else {
          Issue.record("\(entry): \(error)")
          continue
        }
        continue
      }
      added += 1
      let edits = try operation.edits(in: DocumentIndex(before))
      let expected = Configuration(before).quorum.expectedVotes
      // Lines are added, and at most the line of two_node is removed. Otherwise only the value of
      // expected_votes changes.
      let others = edits.filter { $0.range != expected?.range }
      #expect(others.allSatisfy { $0.range.isEmpty || $0.replacement.isEmpty }, "\(entry)")
      let gone = others.map { String(decoding: before.bytes[$0.range], as: UTF8.self) }.joined()
      #expect(gone.isEmpty || gone.contains("two_node"), "\(entry)")
      let configuration = Configuration(after)
      #expect(configuration.quorum.device?.net.host?.value == "qnetd.example.org", "\(entry)")
      #expect(configuration.projection.firstRefusal == nil, "\(entry)")
      let hadTwoNode = Configuration(before).quorum.twoNode?.value == true
      let removed = try RemoveDevice(
        restoringTwoNode: hadTwoNode && configuration.nodes.count == 2
      ).apply(to: after)
      let difference = ConfigurationDifference(
        from: Configuration(before), to: Configuration(removed))
      let isPair = configuration.nodes.count == 2
      // If the expected votes were wrong before, they come back corrected.
      let isCounted =
        expected.map { $0.value == QuorumSettings(Configuration(before)).votesOfNodes } ?? true
      #expect(
        difference.changes.allSatisfy {
          $0.name == "quorum.two_node" && (hadTwoNode || isPair)
            || $0.name == "quorum.expected_votes" && !isCounted
        }, "\(entry): \(difference.changes.map(\.name))")
      if !hadTwoNode, !isPair, isCounted { #expect(removed.bytes == before.bytes, "\(entry)") }
    }
    #expect(added > 30, "\(added) of \(Corpus.entries.count) files took a device")
  }

  /// Removing the device from a public file removes nothing else.
  @Test func everyDeviceCanBeRemoved() throws {
    var removed = 0
    for entry in Corpus.entries where entry.isAccepted {
      let before = Document(entry.bytes, release: .debian12)
      guard Configuration(before).quorum.device != nil else { continue }
      let after = try RemoveDevice().apply(to: before)
      let difference = ConfigurationDifference(
        from: Configuration(before), to: Configuration(after))
      #expect(!difference.isEmpty, "\(entry)")
      let isPair = Configuration(before).nodes.count == 2
      let changes = difference.changes.filter { !isPair || $0.name != "quorum.two_node" }
      #expect(changes.allSatisfy { $0.name.hasPrefix("quorum.device.") }, "\(entry)")
      #expect(changes.allSatisfy { $0.new == nil }, "\(entry)")
      removed += 1
    }
    #expect(removed > 0)
  }
}
