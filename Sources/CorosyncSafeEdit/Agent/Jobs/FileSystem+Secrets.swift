import CorosyncStore
import SystemPackage

extension FileSystem {
  /// Makes a file readable only for its owner, as it must be before it contains a secret.
  func makePrivate(_ path: FilePath) throws(FileSystemError) {
    let file = try open(path, for: .reading)
    defer { close(file) }
    try setPermissions(of: file, to: 0o600)
  }

  /// Writes a key file, and makes the folders that it lacks.
  ///
  /// Anyone with the key can read and forge all traffic. So only the owner can read the file,
  /// unless it gets an `access` that keeps other users out.
  func putKey(
    _ key: [UInt8], at path: FilePath, access: FileAccess? = nil
  ) throws(FileSystemError) {
    try makeFolders(above: path)
    try putWhole(key, at: path, permissions: 0o400, access: access?.forSecret)
  }
}
