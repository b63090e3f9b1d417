package import CorosyncConf
import CorosyncStore
import Glibc
import SystemPackage

/// The folder `uidgid.d` beside a configuration.
package struct UidgidFolderReader {
  package let path: String

  /// Finds the folder for a configuration at the path `file`.
  package init(beside file: String) {
    let parts = file.split(separator: "/", omittingEmptySubsequences: false).dropLast()
    path = parts.isEmpty ? "uidgid.d" : (parts + ["uidgid.d"]).joined(separator: "/")
  }

  /// Returns the files that the daemon reads, sorted by name; empty if the folder does not exist.
  ///
  /// The daemon reads all regular files that can be opened, in the order of the directory. This
  /// order only decides which of several broken files it reports.
  package func files(for release: Release) -> [UidgidFile] {
    let names = (try? LocalFileSystem().names(in: FilePath(path))) ?? []
    return names.map(\.string).sorted().compactMap { name in
      var status = stat()
      guard stat("\(path)/\(name)", &status) == 0, status.st_mode & S_IFMT == S_IFREG,
        let bytes = try? FileReader.readConfiguration("\(path)/\(name)")
      else { return nil }
      return UidgidFile(name: name, document: Document(bytes, release: release))
    }
  }
}
