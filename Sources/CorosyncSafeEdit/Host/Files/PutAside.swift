import CorosyncConf
import CorosyncStore
import SystemPackage

/// Finds a free name for something that is put aside: with `.removed`, `.removed-2` and so on.
///
/// `take` makes something at a path, and fails if the path is in use.
///
/// - Returns: The new path; nil if nothing was at the old one.
func putAside(_ path: String, by take: (FilePath) throws(FileSystemError) -> Void) throws -> String?
{
  for name in ["\(path).removed"] + (2...99).map({ "\(path).removed-\($0)" }) {
    do throws(FileSystemError) {
      try take(FilePath(name))
      return name
    } catch {
      if error.errno == .noSuchFileOrDirectory { return nil }
      guard error.errno == .fileExists else { throw error }
    }
  }
  throw NodeRefusal("\(escaped(path)).removed and similar names already exist")
}
