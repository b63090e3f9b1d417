import CorosyncConf
import CorosyncStore
import MemoryFiles
import Synchronization
import SystemPackage
import TestSupport

@testable import CorosyncSafeEdit

/// The calls that the commands make of the library, chosen by a command line.
///
/// The output has only the parts that a user follows; tests on real clusters read the real one.
struct SimulatedCommands {
  /// The path of the file that the user has prepared, on any node.
  static let offeredPath = "/root/wanted.conf"

  struct Reply: Sendable {
    var kind: Simulation.Answer.Kind
    var output: String
  }

  let program: SimulatedProgram

  /// The content of the file at ``offeredPath``, which is also what the editor of `edit` saves.
  let offered: [UInt8]

  /// Called with the number of each step that begins.
  var whenAtStep: @Sendable (Int) -> Void = { _ in }

  func run(_ words: [String]) -> Reply {
    var options = EditOptions(reachingFrom: program)
    options.forced = Set(values(of: "--force", in: words))
    options.unifiesFiles = words[0] == "sync"
    let observer = Person(world: program.world, whenAtStep: whenAtStep)
    do {
      if words.starts(with: ["doctor", "--fix"]) { return try repair(options) }
      if words == ["doctor"] { return try diagnose(options) }
      let editor = try program.live(command: "corosync-edit", needsCluster: true)
        .editor(options, observer: observer)
      switch words[0] {
      case "reload": return try reload(editor)
      case "verify": return try verify(editor)
      case "recover":
        if let move = try editor.finishMove() { return Self.reply(after: move) }
        let report = SeriesCommands(editor: editor).recover(words.count > 1 ? .back : .onward)
        return Reply(kind: report?.kind ?? .verified, output: report?.words ?? "")
      default: return try change(words, editor)
      }
    } catch let error as SafeEditError {
      return Reply(kind: .notWritten, output: Self.lines(of: error).joined(separator: "\n"))
    } catch {
      return Reply(kind: .notWritten, output: "\(error)")
    }
  }

  private func values(of option: String, in words: [String]) -> [String] {
    zip(words, words.dropFirst()).compactMap { word, next in word == option ? next : nil }
  }

  private func change(_ words: [String], _ editor: SafeEditor) throws -> Reply {
    var request = EditRequest(try content(words, editor), command: words[0], user: 0)
    if words[0] == "apply" { request.versionRole = words.contains("--owned") ? .ignored : .age }
    let inSteps = words.contains("--in-steps") || words[0] == "link" && words[1] != "add"
    guard let file = try editor.apply(request, allowing: inSteps ? .steps : []).file else {
      preconditionFailure("only a restart can take the place of the change")
    }
    return Self.reply(after: file)
  }

  private static func reply(after file: FileOutcome) -> Reply {
    switch file {
    case .single(let outcome):
      return Reply(kind: .init(outcome), output: "\(outcome.result) \(outcome.warnings)")
    case .series(let outcome):
      let isDone = FileOutcome.series(outcome).isSuccess
      return Reply(kind: isDone ? .verified : .uncertain, output: "\(outcome.reasons)")
    }
  }

  private func content(_ words: [String], _ editor: SafeEditor) throws -> EditRequest.Content {
    let own = try editor.store.read().bytes
    switch words[0] {
    case "edit": return .candidate(offered, base: own)
    case "apply": return .candidate(words[1] == Self.offeredPath ? offered : own, base: nil)
    case "sync":
      let nodes = program.world.state.withLock { $0.nodes }
      return .candidate(
        nodes.first { Site.name(of: $0.number) == words[2] }?.content ?? [], base: own)
    case "set": return .operations([SetKey(try ConfigurationPath(parsing: words[1]), to: words[2])])
    default: return .operations([linkOperation(words)])
    }
  }

  private func linkOperation(_ words: [String]) -> any EditOperation {
    var addresses: [NodeID: String] = [:]
    for node in 0..<EditScenario.nodeCount {
      addresses[NodeID(rawValue: UInt32(node + 1))] = Networks.address(of: node, in: Networks.new)
    }
    return switch words[1] {
    case "add" where words.contains("--if-needed"): EditIfNeeded(AddLink(1, addresses: addresses))
    case "add": AddLink(1, addresses: addresses)
    case "move": move(words)
    default: SetLink(0, settings: LinkSettings(port: 5500))
    }
  }

  private func move(_ words: [String]) -> MoveLink {
    var given: [String: String] = [:]
    for value in values(of: "--addr", in: words) {
      let parts = value.split(separator: "=").map(String.init)
      given[parts[0]] = parts[1]
    }
    let network = given.isEmpty ? IPNetwork("10.0.\(Networks.new).0/24") : nil
    return MoveLink(
      LinkNumber(rawValue: UInt8(words[2]) ?? 0), to: LinkAddresses(given: given, network: network),
      allowsHostNames: false, knownNetworks: [])
  }

  private func diagnose(_ options: EditOptions) throws -> Reply {
    let surveyor = Surveyor(withoutPasswords: options.reach, state: Node.state)
    let report = Diagnosis(try surveyor.survey(), here: surveyor.here).report()
    let causes = report.causes
    let lines = causes.map(\.problem) + report.next.lines
    return Reply(
      kind: causes.isEmpty ? .verified : .notWritten, output: lines.joined(separator: "\n"))
  }

  private func repair(_ options: EditOptions) throws -> Reply {
    let request = EditRequest(.operations([]), command: "doctor --fix", user: 0)
    let outcome = try JobRunner(on: program, for: request, options, SilentObserver()).repair()
    let output = (outcome.remaining.map(\.problem) + [outcome.summary]).joined(separator: "\n")
    return Reply(kind: outcome.result == .repaired ? .verified : .uncertain, output: output)
  }

  private func reload(_ editor: SafeEditor) throws -> Reply {
    do {
      let reasons = try editor.reload()?.reasons ?? ["no cluster"]
      return Reply(kind: reasons.isEmpty ? .verified : .uncertain, output: "\(reasons)")
    } catch {
      let advice = try editor.unloadedEdits().flatMap(\.advice)
      return Reply(kind: .notWritten, output: (error.objections + advice).joined(separator: "\n"))
    }
  }

  private func verify(_ editor: SafeEditor) throws -> Reply {
    let advice = try editor.unloadedEdits().flatMap(\.advice)
    return Reply(
      kind: advice.isEmpty ? .verified : .notWritten, output: advice.joined(separator: "\n"))
  }

  private static func lines(of error: SafeEditError) -> [String] {
    var lines = ["\(error)"] + error.objections
    switch error {
    case .refused(let edit):
      lines += edit.obstacles.flatMap(\.advice)
      if edit.objections.forcible == ["members"] { lines.append("to override: --force members") }
      if let method = edit.missingMethod { lines.append("add \(method.option)") }
      if edit.obstacles.first?.effectOfForce == .discards {
        lines.append("to replace it with this change, add --force version")
      }
    case .objected(let objections):
      lines += objections.filter(\.isForcible).map { "to override: --force \($0.id)" }
    case .edit where "\(error)".hasSuffix("already exists with these addresses"):
      lines.append("to treat that as success, add --if-needed")
    case .differentFiles(let files): lines += files.flatMap { $0.edit?.advice ?? [] }
    default: break
    }
    return lines
  }
}
