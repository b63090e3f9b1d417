import Glibc

/// Configuration files with the verdict of corosync 3.1.7 on each.
///
/// A few are in `Tests/Data/Corpus`. Those of public projects are in a folder named by the variable
/// COROSYNC_CORPUS.
public enum Corpus {
  /// A file of the corpus.
  public struct Entry: Sendable, CustomStringConvertible {
    public let name: String
    public let bytes: [UInt8]

    /// The releases for which the file was written, such as `2.x`.
    public let era: String
    public let isAccepted: Bool

    /// The line that the daemon's parser refuses; nil for accepted files.
    public let refusedLine: Int?

    /// The daemon's message; empty for accepted files.
    public let message: String

    public var description: String { name }

    /// True if the parser refuses the file, and not a later check.
    public var isParserError: Bool { message.hasPrefix("parser error: ") }
  }

  private static let folder: String? = getenv("COROSYNC_CORPUS").map { String(cString: $0) }

  /// True if there are files of public projects.
  public static var isAvailable: Bool { folder != nil }

  public static let reason = "COROSYNC_CORPUS names no folder"

  /// The files of public projects in the order of the index, or the error of reading them.
  public static let files = Result { try folder.map(read) ?? [] }

  /// The package's own files, or the error of reading them.
  public static let ownFiles = Result { try read(Repository.path("Tests/Data/Corpus")) }

  /// All files, for the arguments of a test; without those that can't be read.
  public static var entries: [Entry] { ((try? ownFiles.get()) ?? []) + ((try? files.get()) ?? []) }

  private static func read(_ folder: String) throws -> [Entry] {
    let rows = CSV.rows(try CommandFile.text("\(folder)/INDEX.csv"))
    guard let names = rows.first else { return [] }
    return try rows.dropFirst().map { row in
      let fields = Dictionary(zip(names, row), uniquingKeysWith: { first, _ in first })
      let name = fields["file"] ?? ""
      return Entry(
        name: name, bytes: try CommandFile.read("\(folder)/\(name)"), era: fields["era"] ?? "",
        isAccepted: fields["verdict"] == "accept",
        refusedLine: fields["line"].flatMap { Int($0) }, message: fields["message"] ?? "")
    }
  }
}

/// Comma-separated values, as in RFC 4180.
enum CSV {
  static func rows(_ text: String) -> [[String]] {
    var rows: [[String]] = []
    var row: [String] = []
    var field = ""
    var isQuoted = false
    for character in text {
      switch character {
      case "\"": isQuoted.toggle()
      case "," where !isQuoted:
        row.append(field)
        field = ""
      case "\n" where !isQuoted, "\r\n" where !isQuoted:
        rows.append(row + [field])
        (row, field) = ([], "")
      default: field.append(character)
      }
    }
    return field.isEmpty && row.isEmpty ? rows : rows + [row + [field]]
  }
}
