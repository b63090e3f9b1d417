import CorosyncStore
import Glibc
import SystemPackage

/// Finds the plugins of libknet, which are in the directory `kronosnet` beside the library.
enum KnetPluginFinder {
  /// Returns the names of the files, sorted; nil if the directory is not found.
  static func installed(for daemon: LocalDaemonProcess?) -> [String]? {
    plugins(beside: daemon.flatMap(libraryDirectory).map { [$0] } ?? usualLibraryDirectories)
  }

  private static func plugins(beside directories: [FilePath]) -> [String]? {
    let listings = directories.compactMap {
      try? LocalFileSystem().names(in: $0.appending("kronosnet"))
    }
    return listings.isEmpty ? nil : Set(listings.joined().map(\.string)).sorted()
  }

  /// Returns the directory of the libknet that a daemon has loaded.
  private static func libraryDirectory(of daemon: LocalDaemonProcess) -> FilePath? {
    let maps = (try? FileReader.read("/proc/\(daemon.processID)/maps")) ?? []
    let end = String(decoding: maps, as: UTF8.self).withCString { text in
      strstr(text, "/libknet.so").map { text.distance(to: $0) }
    }
    guard let end, let space = maps.prefix(end).lastIndex(of: UInt8(ascii: " ")) else { return nil }
    return FilePath(String(decoding: maps.prefix(end)[(space + 1)...], as: UTF8.self))
  }

  private static var usualLibraryDirectories: [FilePath] {
    let names = (try? LocalFileSystem().names(in: "/usr/lib")) ?? []
    let multiarch = names.filter { $0.string.split(separator: "-").contains("linux") }
    return ["/usr/lib64", "/usr/lib", "/usr/local/lib64", "/usr/local/lib"]
      + multiarch.map { FilePath("/usr/lib").appending($0) }
  }
}
