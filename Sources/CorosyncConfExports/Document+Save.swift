import CCorosyncConf
import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import SystemPackage

extension Document {
  /// Replaces or creates a file that no running cluster depends on.
  ///
  /// A replacement that has lost an attribute counts as a failure.
  func save(to path: String) throws(Failure) {
    if let use = try reportingAsFileError(LiveFileUse(of: FilePath(path))) {
      throw Failure(
        status: COROSYNC_CONF_REFUSED,
        message: "\"\(escaped(path))\" \(use); nothing was written; to change the cluster, pass "
          + "the content to: corosync-edit apply -")
    }
    let problems = try reportingAsFileError(write(to: FilePath(path)))
    if problems.isEmpty { return }
    let clauses = problems.map(\.description).joined(separator: "; ")
    throw Failure(status: COROSYNC_CONF_FILE_ERROR, message: "the file is written, but \(clauses)")
  }

  private func write(to path: FilePath) throws(StoreError) -> [StoreError] {
    let file: ConfigurationFile
    do {
      file = try ConfigurationFile(path: path)
    } catch .call(let failure) where failure.errno == .noSuchFileOrDirectory {
      // Nobody has chosen a group that may read the secret.
      let permissions: UInt32 = Secrets.areAdded(by: bytes) ? 0o600 : 0o644
      try ConfigurationFile.make(path, with: bytes, permissions: permissions)
      return []
    }
    return try file.replace(with: bytes, over: file.read())
  }
}

private func reportingAsFileError<Value>(
  _ call: @autoclosure () throws(StoreError) -> Value
) throws(Failure) -> Value {
  do {
    return try call()
  } catch {
    throw Failure(
      status: COROSYNC_CONF_FILE_ERROR, message: error.description,
      errno: error.errno?.rawValue ?? 0)
  }
}

extension StoreError {
  /// The error of the call that has failed, or would have; nil if no call is to blame.
  fileprivate var errno: Errno? {
    switch self {
    case .call(let failure): failure.errno
    case .write(let failure): failure.cause.errno
    case .notRegularFile(_, .directory): .isDirectory
    case .protected(_, .mounted): .resourceBusy
    case .protected: .notPermitted
    case .tooLarge: .fileTooLarge
    default: nil
    }
  }
}
