import Glibc
import SystemPackage

/// Reads facts about processes from proc(5).
///
/// Every read has a size limit. A process that ends meanwhile gives nil.
package struct ProcessTable {
  private let directory: String

  package init(directory: String = "/proc") { self.directory = directory }

  /// The process id in a file such as `/run/corosync.pid`; nil if it can't be read.
  package static func processID(inFile path: String) -> Int32? {
    firstLine(of: path).flatMap { Int32($0) }
  }

  /// The ids of all processes, in ascending order.
  package func processIDs() -> [Int32] { names(in: directory).compactMap { Int32($0) }.sorted() }

  /// The name of a process, at most 15 bytes long (`comm`).
  package func name(of id: Int32) -> String? { Self.firstLine(of: "\(directory)/\(id)/comm") }

  /// True if a process runs a program file with this name, or if the name of its program file can't
  /// be read.
  package func isProgram(_ name: String, _ id: Int32) -> Bool {
    guard let path = link("\(id)/exe") else { return true }
    // The kernel marks a file that was replaced, for example by an upgrade.
    let file = path.hasSuffix(" (deleted)") ? path.dropLast(10) : path[...]
    return file.split(separator: "/").last.map { $0 == name } ?? false
  }

  /// The identity of a process's network namespace; nil if it can't be read.
  package func networkNamespace(of process: String) -> String? { link("\(process)/ns/net") }

  /// The arguments of a process, starting with the name of its program; nil if there are none.
  package func arguments(of id: Int32) -> [String]? {
    guard let bytes = try? FileReader.read("\(directory)/\(id)/cmdline"), !bytes.isEmpty else {
      return nil
    }
    let ended = bytes.last == 0 ? bytes.dropLast() : bytes[...]
    return ended.split(separator: 0, omittingEmptySubsequences: false)
      .map { String(decoding: $0, as: UTF8.self) }
  }

  /// The path completed with the working directory of a process, if that can be read.
  package func absolute(_ path: String, of id: Int32) -> String {
    guard !path.hasPrefix("/"), let working = link("\(id)/cwd") else { return path }
    return working.hasSuffix("/") ? working + path : working + "/" + path
  }

  /// The inodes of a process's open sockets; empty if they can't be read.
  package func sockets(of id: Int32) -> [UInt64] {
    // The link of a socket has the form `socket:[4711]`.
    let prefix = "socket:["
    return names(in: "\(directory)/\(id)/fd").compactMap { descriptor in
      guard let target = link("\(id)/fd/\(descriptor)"), target.hasPrefix(prefix) else {
        return nil
      }
      return UInt64(target.dropFirst(prefix.count).dropLast())
    }
  }

  private func names(in folder: String) -> [String] {
    ((try? LocalFileSystem().names(in: FilePath(folder))) ?? []).map(\.string)
  }

  private func link(_ path: String) -> String? {
    var buffer = [CChar](repeating: 0, count: Int(PATH_MAX))
    let count = readlink("\(directory)/\(path)", &buffer, buffer.count)
    guard count > 0 else { return nil }
    return String(decoding: buffer.prefix(count).map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  private static func firstLine(of path: String) -> String? {
    (try? FileReader.read(path, limit: 4096)).map {
      String(decoding: $0.prefix { $0 != UInt8(ascii: "\n") }, as: UTF8.self)
    }
  }
}
