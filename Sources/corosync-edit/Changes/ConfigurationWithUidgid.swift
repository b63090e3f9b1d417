import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncSafeEdit

/// A configuration, with the other files that the daemon reads with it.
struct ConfigurationWithUidgid {
  let path: String

  let configuration: Configuration

  /// The reader of `uidgid.d` beside the file; nil for the standard input.
  let folder: UidgidFolderReader?
  let uidgidFiles: [UidgidFile]

  /// Reads the file that the options name, or else the usual one.
  init(_ files: TargetFileOptions) throws {
    try self.init(files.path, for: files.target.release)
  }

  /// Reads a file, or the standard input for `-`, and the files of `uidgid.d` beside it.
  ///
  /// Throws ``CommandError`` if corosync can't see the sections of the text, as in a template.
  init(_ path: String, for release: Release) throws {
    self.path = InputReader.name(of: path)
    let bytes = try InputReader.read(path)
    let document =
      if ClusterStateReader.isInUse(path) {
        Document(ofClusterNode: bytes, release: release)
      } else {
        Document(bytes, release: release)
      }
    try document.requireSections(in: self.path)
    folder = path == "-" ? nil : UidgidFolderReader(beside: path)
    uidgidFiles = folder?.files(for: release) ?? []
    configuration = Configuration(
      document, projection: Projection(document, uidgidFiles: uidgidFiles, users: .system))
  }

  /// The configuration to print, with or without the text of its secrets.
  func shown(withSecrets: Bool) -> Configuration {
    if withSecrets || configuration.secrets.isEmpty { return configuration }
    let document = configuration.withoutSecrets.document
    return Configuration(
      document, projection: Projection(document, uidgidFiles: uidgidFiles, users: .system))
  }

  /// The reasons why the daemon refuses the file or does not start with it, as text.
  var refusals: [String] {
    let text = FindingText(path: path, document: configuration.document)
    let errorsInMainFile = RuleSet.daemonOnly.check(configuration).filter { $0.severity == .error }
    return errorsInMainFile.flatMap(text.lines)
      + uidgidFiles.indices.flatMap { refusals(ofFile: $0) }
  }

  private func refusals(ofFile index: Int) -> [String] {
    let file = uidgidFiles[index]
    let text = FindingText(path: "\(folder?.path ?? "")/\(file.name)", document: file.document)
    return file.refusals(in: configuration.projection, at: index).flatMap(text.lines)
  }

  /// Reports the checks that could not be made, and ends the command with status 1 if the daemon
  /// would refuse the file.
  ///
  /// With `asJSON` the refusal is printed as JSON too, for commands that then have no other result.
  func report(to console: Console, asJSON: Bool = false) throws {
    if !RuntimeTrait.isEnabled, hasUidgid {
      console.note(
        "note: names of users and groups were not checked: this static build can't resolve them")
    }
    let refusals = refusals
    if refusals.isEmpty { return }
    if asJSON { try console.output(json: JSONObject(failed: path, refusals)) }
    console.complain(refusals)
    throw ExitStatus.refused.code
  }

  private var hasUidgid: Bool {
    !uidgidFiles.isEmpty || configuration.projection.instances.contains { $0.role == .uidgid }
  }

  /// The state of the cluster if the running corosync uses the file.
  ///
  /// A note says if corosync runs another `config_version` than the file has, because the link
  /// states then don't belong to the file that is drawn.
  func runningState(_ console: Console) throws -> ClusterState? {
    let isStandardInput = folder == nil
    guard !isStandardInput, let state = try ClusterStateReader.state(ofFile: path) else {
      return nil
    }
    let version = configuration.totem.configVersion?.value
    if version != state.loadedVersion {
      func name(_ version: UInt64?) -> String { version.map { "config_version \($0)" } ?? "none" }
      console.note(
        "note: the file has \(name(version)), and corosync runs \(name(state.loadedVersion)): the "
          + "link states are those of the running configuration")
    }
    return state
  }
}

extension Document {
  /// Throws ``CommandError`` with the cause if corosync can't see the sections of the text.
  func requireSections(in path: String) throws {
    switch sectionFault {
    case nil: return
    case .otherProgram: throw CommandError(.refused, "\(escaped(path)): \(EditError.foreignFile)")
    case .unreadable(let finding):
      let place = FindingText(path: path, document: self).place(finding.range)
      throw CommandError(.refused, "\(place): \(finding.message) [\(finding.rule)]")
    }
  }
}
