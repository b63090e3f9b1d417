import CorosyncConf
import CorosyncStore
import Glibc
import SystemPackage

/// The addresses that occur anywhere in the network configuration of this machine.
///
/// A search for words covers all network managers, and commands such as `post-up ip address add`.
/// The files can hold secrets, so nothing else of them is kept.
struct ConfiguredAddresses {
  /// The files of ifupdown, which can include others; Proxmox VE activates the second at boot.
  private static let ifupdownFiles: [FilePath] = [
    "/etc/network/interfaces", "/etc/network/interfaces.new", "/etc/network/interfaces.d/sdn",
  ]

  private static let otherFiles: [FilePath] = [
    "/etc/NetworkManager/system-connections/*", "/etc/netplan/*", "/etc/systemd/network/*",
    "/etc/systemd/network/*.d/*", "/etc/sysconfig/network-scripts/*", "/etc/sysconfig/network/*",
    "/etc/frr/frr.conf", "/etc/dhcpcd.conf", "/etc/rc.local", "/etc/network/if-up.d/*",
    "/etc/systemd/system/*", "/etc/systemd/system/*.d/*",
  ]

  private static let sizeLimit = 4 << 20
  private static let countLimit = 10_000

  /// The first file that has each address.
  private(set) var files: [IPAddress: String] = [:]

  private let root: String
  private var seen: Set<FilePath> = []

  /// Reads the files below `root`; nil if one is unreadable, because it could have any address.
  init?(root: String = "") {
    self.root = root
    do {
      var pending = Array(Self.ifupdownFiles.reversed())
      while let pattern = pending.popLast() {
        for path in try paths(matching: pattern) {
          pending += try collect(from: path).flatMap { Self.inclusions(in: $0, of: path) }
        }
      }
      for pattern in Self.otherFiles {
        for path in try paths(matching: pattern) { _ = try collect(from: path) }
      }
    } catch {
      return nil
    }
  }

  /// Collects the addresses of a file; returns its lines without comments.
  private mutating func collect(from path: FilePath) throws -> [Substring] {
    guard seen.insert(path).inserted, try type(of: path) == S_IFREG else { return [] }
    guard seen.count <= Self.countLimit else { throw Errno.tooManyOpenFiles }
    let bytes = try FileReader.read(root + path.string, limit: Self.sizeLimit)
    let lines = String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline)
      .filter { !$0.hasPrefix(";") }.map { line in line.prefix { $0 != "#" } }
    for line in lines {
      for word in line.split(whereSeparator: { !$0.isHexDigit && $0 != "." && $0 != ":" }) {
        guard let address = IPAddress(word), files[address] == nil else { continue }
        files[address] = path.string
      }
    }
    return lines
  }

  /// Returns the patterns of the files that a line includes; see interfaces(5).
  private static func inclusions(in line: Substring, of file: FilePath) -> [FilePath] {
    let words = line.split { $0.isWhitespace || $0 == "\"" || $0 == "\0" }
    guard words.first == "source" || words.first == "source-directory" else { return [] }
    return words.dropFirst().map { word in
      let path = file.removingLastComponent().pushing(FilePath(String(word))).lexicallyNormalized()
      return words.first == "source" ? path : path.appending("*")
    }
  }

  private func paths(matching pattern: FilePath) throws -> [FilePath] {
    var paths: [FilePath] = ["/"]
    for part in pattern.components {
      guard part.string.contains(where: "*?[".contains) else {
        paths = paths.map { $0.appending(part) }
        continue
      }
      paths = try paths.filter { try type(of: $0) == S_IFDIR }.flatMap { directory in
        try LocalFileSystem().names(in: FilePath(root + directory.string)).map(\.string).sorted()
          .filter { fnmatch(part.string, $0, FNM_PERIOD) == 0 }.map { directory.appending($0) }
      }
    }
    return paths
  }

  /// Returns the type of the file behind any symbolic links; nil if there is none.
  private func type(of path: FilePath) throws(Errno) -> mode_t? {
    var status = stat()
    if stat(root + path.string, &status) == 0 { return status.st_mode & S_IFMT }
    guard errno == ENOENT || errno == ENOTDIR else { throw Errno(rawValue: errno) }
    return nil
  }
}
