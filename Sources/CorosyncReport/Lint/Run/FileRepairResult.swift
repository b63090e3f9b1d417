import CorosyncConf
import CorosyncStore
package import SystemPackage

/// The repairs of one file, which were made or only worked out.
package struct FileRepairResult: Sendable {
  /// The repairs to make.
  package struct Request: Sendable {
    let isUnsafe: Bool
    let isWritten: Bool

    /// The file of the running corosync, which only commands that verify a change may write.
    let daemonFile: FilePath?

    package init(isUnsafe: Bool, isWritten: Bool, daemonFile: FilePath?) {
      self.isUnsafe = isUnsafe
      self.isWritten = isWritten
      self.daemonFile = daemonFile
    }
  }

  package let file: String
  package private(set) var applied: [FixRun.Applied] = []

  /// The old and the repaired content; only kept if the caller has to print them.
  package private(set) var contents: (old: [UInt8], new: [UInt8])?

  /// The reason why no repair is tried on the file's content; nil if repairs are allowed.
  package private(set) var objection: String?

  /// The reason why the file was not written; `isFailure` is true for an error of the file system.
  package private(set) var refusal: (reason: String, isFailure: Bool)?

  /// True if repairs were applied, and corosync refuses the file even with them.
  package private(set) var isStillRefused = false

  /// The problems that remain although the file was written.
  private(set) var warnings: [String] = []

  /// Repairs a file, and leaves its new content in `source`.
  static func repair(_ source: inout LintSource, with linter: Linter, _ request: Request)
    -> FileRepairResult
  {
    let run = FixRun(source, with: linter, allowingUnsafe: request.isUnsafe)
    var result = FileRepairResult(file: source.name)
    let isStandardInput = source.name == "-"
    if isStandardInput { result.contents = (source.bytes, run.bytes) }
    guard run.bytes != source.bytes else {
      result.objection = run.objection?.description
      return result
    }
    if !request.isWritten {
      result.contents = (source.bytes, run.bytes)
    } else if !isStandardInput {
      result.write(run.bytes, over: source.bytes, request)
      if result.refusal != nil { return result }
    }
    result.applied = run.applied
    source = source.replacing(run.bytes)
    result.isStillRefused = !linter.refusals(source).isEmpty
    return result
  }

  private mutating func write(_ bytes: [UInt8], over old: [UInt8], _ request: Request) {
    do {
      let target = try ConfigurationFile(path: FilePath(name: file))
      if target.realPath == request.daemonFile || target.realPath.starts(with: "/etc/pve") {
        let path = target.path.name
        let reason =
          "\"\(escaped(path))\" is the live configuration, and was not changed; fix a copy: "
          + "\(command: "corosync-edit lint --fix - <\(path) >NEW"), then run: corosync-edit apply "
          + "NEW"
        refusal = (reason, false)
        return
      }
      let now = try target.read()
      guard now.bytes == old else { throw StoreError.changedMeanwhile(now: now) }
      warnings = try target.replace(with: bytes, over: now).map(\.description)
    } catch {
      refusal = ("\(error)", true)
    }
  }
}
