package import SystemPackage

/// Files that only one program writes at a time, and that exist with all of their content or not at
/// all.
///
/// The temporary file always has the same name, so the next call removes what a crash has left.
extension FileSystem {
  /// Returns the content of a file; nil if there is none.
  package func contentIfPresent(of path: FilePath) throws(FileSystemError) -> [UInt8]? {
    do throws(FileSystemError) {
      guard let bytes = try content(of: resolve(path), limit: 8 * ConfigurationFile.sizeLimit)
      else { throw FileSystemError(call: "read", path: path, errno: .fileTooLarge) }
      return bytes
    } catch {
      guard error.errno == .noSuchFileOrDirectory else { throw error }
      return nil
    }
  }

  /// Makes or replaces a file, and waits until it is on disk.
  ///
  /// The file gets `access`, or without that `permissions`, whatever the umask is.
  package func putWhole(
    _ bytes: [UInt8], at path: FilePath, permissions: UInt32, access: FileAccess? = nil
  ) throws(FileSystemError) {
    let temporary = temporary(for: path)
    try removeIfPresent(temporary)
    do throws(FileSystemError) {
      try makeFile(temporary, bytes, permissions, access)
      try rename(temporary, to: path)
    } catch {
      try? removeFile(temporary)
      throw error
    }
    try synchronizeDirectory(path.removingLastComponent())
  }

  private func makeFile(
    _ path: FilePath, _ bytes: [UInt8], _ permissions: UInt32, _ access: FileAccess?
  ) throws(FileSystemError) {
    let ofOwner = permissions & 0o700
    let file = try open(path, for: .making(permissions: ofOwner))
    defer { close(file) }
    if let access {
      try setAccess(access, of: file)
    } else if permissions != ofOwner {
      try setPermissions(of: file, to: permissions)
    }
    try writeAll(bytes, to: file)
    try synchronize(file)
  }

  /// Makes the missing folders on the way to a path, and waits until they are on disk.
  package func makeFolders(above path: FilePath) throws(FileSystemError) {
    let folder = path.removingLastComponent()
    guard folder.lastComponent != nil, isMissing(folder) else { return }
    try makeFolders(above: folder)
    try makeDirectory(folder, permissions: 0o755)
    try synchronizeDirectory(folder.removingLastComponent())
  }

  /// Removes a file if it is there, and waits until that is on disk.
  package func removeWhole(_ path: FilePath) throws(FileSystemError) {
    let hadTemporary = try removeIfPresent(temporary(for: path))
    if try removeIfPresent(path) || hadTemporary {
      try synchronizeDirectory(path.removingLastComponent())
    }
  }

  /// Returns the path at which ``putWhole(_:at:permissions:)`` writes a file before it is complete.
  package func temporary(for path: FilePath) -> FilePath { FilePath(path.string + ".part") }
}
