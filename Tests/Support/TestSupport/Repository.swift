/// The files of this repository.
public enum Repository {
  /// The folder of the package.
  public static let root =
    "/" + #filePath.split(separator: "/").dropLast(4).joined(separator: "/")

  /// The path of a file or folder in the repository.
  public static func path(_ name: String) -> String { "\(root)/\(name)" }

  public static func text(_ name: String) throws -> String { try CommandFile.text(path(name)) }

  /// The lines of a file without line ends; the last one is empty if the file ends with a line end.
  public static func lines(_ name: String) throws -> [Substring] {
    try text(name).split(separator: "\n", omittingEmptySubsequences: false)
  }
}
