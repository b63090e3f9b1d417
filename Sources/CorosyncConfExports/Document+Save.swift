import CCorosyncConf
import CorosyncConf
import CorosyncStore
import SystemPackage

extension Document {
  /// Replaces or creates a file; a replacement that has lost an attribute counts as a failure.
  func save(to path: String) throws(Failure) {
    let problems: [StoreError]
    do {
      problems = try write(to: FilePath(path))
    } catch {
      throw Failure(status: COROSYNC_CONF_FILE_ERROR, message: error.description)
    }
    if problems.isEmpty { return }
    let clauses = problems.map(\.description).joined(separator: "; ")
    throw Failure(status: COROSYNC_CONF_FILE_ERROR, message: "the file is written, but \(clauses)")
  }

  private func write(to path: FilePath) throws(StoreError) -> [StoreError] {
    let file: ConfigurationFile
    do {
      file = try ConfigurationFile(path: path)
    } catch .call(let failure) where failure.errno == .noSuchFileOrDirectory {
      let hasSecret = !Configuration(self).secrets.isEmpty
      try ConfigurationFile.make(path, with: bytes, permissions: hasSecret ? 0o600 : 0o644)
      return []
    }
    return try file.replace(with: bytes, over: file.read())
  }
}
