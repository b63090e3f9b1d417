import Glibc
import SystemPackage

/// Finds the files of systemd-networkd that are never used; see systemd.network(5).
///
/// Each interface gets only the first file that matches it. Only matches by name are judged.
enum NetworkdMatches {
  private typealias File = NetworkFileReader.File

  /// Returns the path of an earlier file for each file whose interfaces earlier ones have taken.
  ///
  /// The drop-ins of such a file are in the result too.
  static func shadowedFiles(below root: String, interfaces: Set<String>) throws -> [FilePath:
    String]
  {
    var reader = NetworkFileReader(root: root)
    let files = try reader.files(matching: "/etc/systemd/network/*.network")
    let dropIns = try reader.files(matching: "/etc/systemd/network/*.network.d/*.conf")
    let dropInsByDirectory = Dictionary(grouping: dropIns) {
      $0.path.removingLastComponent().string
    }

    var owners: [String: String] = [:]
    var shadowed: [FilePath: String] = [:]
    for file in files {
      let ownDropIns = dropInsByDirectory["\(file.path).d"] ?? []
      let isMatchExtended = ownDropIns.contains { !conditions(in: $0).isEmpty }
      guard !isMatchExtended, let patterns = namePatterns(of: file) else { continue }
      let matched = interfaces.sorted().filter { name in
        patterns.contains { fnmatch($0, name, 0) == 0 }
      }
      let earlier = matched.compactMap { owners[$0] }
      if let first = earlier.first, earlier.count == matched.count {
        for unused in [file] + ownDropIns { shadowed[unused.path] = first }
      }
      for name in matched where owners[name] == nil { owners[name] = file.path.string }
    }
    return shadowed
  }

  /// Returns the patterns after `Name=`; nil if the file has any other condition, or none.
  private static func namePatterns(of file: File) -> [String]? {
    var patterns: [String] = []
    for line in conditions(in: file) {
      let words = line.split { $0.isWhitespace || $0 == "=" }
      let isPlainList = words.count > 1 && !line.contains(where: "!\"'\\".contains)
      guard words.first == "Name", isPlainList else { return nil }
      patterns += words.dropFirst().map { String($0) }
    }
    return patterns.isEmpty ? nil : patterns
  }

  /// Returns the lines of the section `[Match]`.
  private static func conditions(in file: File) -> [Substring] {
    var isInMatch = false
    var conditions: [Substring] = []
    for line in file.lines.map({ $0.drop(while: \.isWhitespace) }) where !line.isEmpty {
      if line.hasPrefix("[") {
        isInMatch = line.hasPrefix("[Match]")
      } else if isInMatch {
        conditions.append(line)
      }
    }
    return conditions
  }
}
