import CorosyncConf
import TestSupport
import Testing

/// Applies an operation to a file and checks the result.
struct OperationCheck {
  /// The outcome of an operation.
  enum Result {
    /// The operation has nothing to do in the file.
    case notTried
    case refused(EditError)
    case done(after: Document)
  }

  let row: OperationRow
  let document: Document

  /// The file and the seed, for the messages of failures.
  let name: String

  /// True if a refused inverse is a failure.
  var requiresInverse = true

  func run(_ choice: inout TrialChoice) -> Result {
    let configuration = Configuration(document)
    guard let trial = row.trial(configuration, &choice) else { return .notTried }
    let edits: [SourceEdit]
    let after: Document
    do {
      edits = try trial.operation.edits(in: configuration.index)
      after = try trial.operation.apply(to: document)
    } catch {
      return .refused(error)
    }
    expectOtherBytesKept(edits, after, trial)
    expectMeaning(of: after, trial, from: configuration)
    expectWayBack(from: after, trial, to: configuration)
    return .done(after: after)
  }

  private var place: Comment { "\(row): \(name)" }

  // MARK: Bytes

  private func expectOtherBytesKept(
    _ edits: [SourceEdit], _ after: Document, _ trial: OperationTrial
  ) {
    let touching = edits.filter { !$0.range.isEmpty }
    var kept: [[UInt8]] = []
    for line in document.lines {
      guard touching.contains(where: { $0.range.overlaps(line.range) }) else {
        kept.append(Array(document[line.range]))
        continue
      }
      #expect(trial.mayTouch(line), "line \(line.number) was touched; \(place)")
    }
    for edit in touching where !edit.replacement.isEmpty {
      let line = document.lineIndex(at: edit.range.lowerBound).map { document.lines[$0] }
      #expect(line?.value == edit.range, "more than a value was replaced; \(place)")
    }
    // The last line may get a line end that it did not have.
    let new = after.lines.map { Array(after[$0.range]) }
    var next = 0
    for line in kept {
      while next < new.count, new[next] != line, new[next] != line + after.lineBreak { next += 1 }
      #expect(next < new.count, "a line is gone or in another place; \(place)")
      next += 1
    }
  }

  // MARK: Meaning

  private func expectMeaning(
    of after: Document, _ trial: OperationTrial, from configuration: Configuration
  ) {
    #expect(after.isWellFormed, place)
    var expected = Meaning(configuration)
    trial.change(&expected)
    let found = Meaning(Configuration(after)).without(trial.ignores)
    let meant = expected.without(trial.ignores)
    #expect(
      found == meant,
      "\(found.difference(from: meant))\n\(place)\n\(visible(document.bytes))\n->\n\(visible(after.bytes))"
    )
  }

  private func expectWayBack(
    from after: Document, _ trial: OperationTrial, to configuration: Configuration
  ) {
    var back = after
    for operation in trial.inverse {
      do {
        back = try operation.apply(to: back)
      } catch {
        #expect(!requiresInverse, "\(operation) is refused: \(error); \(place)")
        return
      }
    }
    guard !trial.inverse.isEmpty else { return }
    var found = Meaning(Configuration(back)).without(trial.forgets)
    var expected = Meaning(configuration).without(trial.forgets)
    if trial.forgetsOrder {
      found.order.sort()
      expected.order.sort()
    }
    #expect(
      found == expected,
      "not taken back: \(found.difference(from: expected))\n\(place)\n\(visible(back.bytes))")
  }
}

extension Document {
  /// The line end that is added to a last line without one.
  fileprivate var lineBreak: [UInt8] {
    guard let first = lines.first(where: { $0.contentEnd < $0.range.upperBound }) else {
      return [UInt8(ascii: "\n")]
    }
    return Array(bytes[first.contentEnd..<first.range.upperBound])
  }
}

/// An operation that fits a file, and its expected effect.
struct OperationTrial: Sendable {
  let operation: any EditOperation

  /// The operations that undo it, in their order.
  var inverse: [any EditOperation] = []

  /// Changes the meaning of the old file to the one expected of the new file.
  let change: @Sendable (inout Meaning) -> Void

  /// Returns true if the operation may change or remove the line; it may always add lines.
  let mayTouch: @Sendable (Line) -> Bool

  /// Returns true for other keys that the operation may reveal or hide.
  var ignores: @Sendable (String) -> Bool = { _ in false }

  /// Returns true for keys that the inverse can't restore.
  var forgets: @Sendable (String) -> Bool = { _ in false }

  /// True if the inverse may change the order of the nodes.
  var forgetsOrder = false
}

/// A kind of operation that is tried on many files: one row of the table.
struct OperationRow: Sendable, CustomStringConvertible {
  let description: String

  /// The percentage of generated files on which the operation must succeed at least.
  let share: Int

  /// Chooses an operation for a file; returns nil if there is nothing to do.
  let trial: @Sendable (Configuration, inout TrialChoice) -> OperationTrial?

  init(
    _ description: String, share: Int,
    trial: @escaping @Sendable (Configuration, inout TrialChoice) -> OperationTrial?
  ) {
    self.description = description
    self.share = share
    self.trial = trial
  }

  /// All rows; a new kind of operation gets its own.
  static let all: [OperationRow] = links + nodes + quorum
}

/// Random choices for operations.
struct TrialChoice {
  var random: SplitMix64

  init(seed: UInt64) { random = SplitMix64(seed: seed) }

  mutating func chance(_ percent: Int) -> Bool { random.chance(percent) }
  mutating func pick<Element>(_ elements: [Element]) -> Element { random.pick(elements) }

  /// An address for each node in one network, which no file of the tests uses.
  ///
  /// Nil if a node has no id, or if two nodes share one.
  mutating func addresses(
    for configuration: Configuration, network: Int, family: IPAddress.Family? = nil
  ) -> [NodeID: String]? {
    let ids = configuration.nodes.compactMap(\.id?.value)
    guard !ids.isEmpty, Set(ids).count == configuration.nodes.count else { return nil }
    let takesV6 = configuration.totem.ipVersion?.value != "ipv4"
    let family = family ?? (takesV6 && chance(30) ? .v6 : .v4)
    return Dictionary(
      uniqueKeysWithValues: ids.enumerated().map { index, id in
        (id, Self.address(index + 1, network: network, family))
      })
  }

  static func address(_ host: Int, network: Int, _ family: IPAddress.Family) -> String {
    family == .v4 ? "10.177.\(network).\(host)" : "fd77:\(network)::\(host)"
  }
}

extension Configuration {
  /// The family of the literal addresses on a link; IPv4 if there are none.
  func family(of link: LinkNumber) -> IPAddress.Family {
    nodes.lazy.compactMap { IPAddress($0.addresses[link]?.value ?? "")?.family }.first ?? .v4
  }

  /// The addresses on a link, by the ids of the nodes.
  func addresses(on link: LinkNumber) -> [NodeID: String] {
    let pairs = nodes.compactMap { node in
      node.id.flatMap { id in node.addresses[link].map { (id.value, $0.value) } }
    }
    return Dictionary(pairs, uniquingKeysWith: { first, _ in first })
  }

  /// The lines of some sections, with everything in them.
  func lines(ofSections sections: [Int]) -> Set<Range<Int>> {
    var ranges: Set<Range<Int>> = []
    for section in sections {
      guard let open = document.sections[section].openLine,
        let close = document.sections[section].closeLine
      else { continue }
      for line in document.lines[open...close] { ranges.insert(line.range) }
    }
    return ranges
  }
}

/// The content of a configuration with its nodes named by their ids, so that places don't matter.
struct Meaning: Equatable {
  /// The keys of the daemon's map with their types and values: `totem.token` → `u32 3000`.
  ///
  /// The keys of a node look like `node[2].name`.
  var entries: [String: String] = [:]

  /// The nodes' ids in the order of the list.
  var order: [String] = []

  init(_ configuration: Configuration) {
    let labels = Dictionary(
      configuration.nodes.map { ($0.position, Self.label(of: $0)) },
      uniquingKeysWith: { first, _ in first })
    order = configuration.nodes.compactMap { labels[$0.position] }
    for entry in configuration.projection.entries {
      entries[Self.name(of: entry.key.description, labels)] =
        "\(entry.value.type.label) \(entry.value)"
    }
  }

  /// The id of a node; if it has none, its name, address or place.
  private static func label(of node: Node) -> String {
    if let id = node.id { return "\(id.value)" }
    return node.name?.value ?? node.addresses[.lowest]?.value ?? "#\(node.position)"
  }

  private static func name(of key: String, _ labels: [Int: String]) -> String {
    let parts = key.split(separator: ".", maxSplits: 3, omittingEmptySubsequences: false)
    guard parts.count == 4, parts[0] == "nodelist", parts[1] == "node",
      let label = Int(parts[2]).flatMap({ labels[$0] })
    else { return key }
    return "node[\(label)].\(parts[3])"
  }

  /// The meaning without some keys.
  func without(_ isForgotten: (String) -> Bool) -> Meaning {
    var rest = self
    rest.entries = entries.filter { !isForgotten($0.key) }
    return rest
  }

  /// The differences between the two, as text for messages.
  func difference(from other: Meaning) -> String {
    let keys = Set(entries.keys).union(other.entries.keys).sorted()
    let lines = keys.filter { entries[$0] != other.entries[$0] }.map {
      "\($0): \(entries[$0] ?? "none"), expected \(other.entries[$0] ?? "none")"
    }
    return (lines + (order == other.order ? [] : ["order \(order), expected \(other.order)"]))
      .joined(separator: "\n")
  }
}
