import Glibc
public import Testing

/// A file with the expected output of a test, which was checked when it was written.
public struct GoldenFile: Sendable {
  public let path: String

  /// The environment variable that makes the tests rewrite the file.
  private let variable: String

  public init(path: String, variable: String = "UPDATE_GOLDEN") {
    self.path = path
    self.variable = variable
  }

  /// Makes a golden file in the folder `Golden` beside the test's own file.
  public init(_ name: String, beside test: String = #filePath) {
    let folder = test.split(separator: "/").dropLast().joined(separator: "/")
    self.init(path: "/\(folder)/Golden/\(name)")
  }

  /// The content; nil if the file does not exist yet.
  public var text: String? { try? CommandFile.text(path) }

  /// Expects the content to be equal to `text`, byte for byte.
  ///
  /// If it is not, and the variable is set, the file is rewritten, but the test still fails.
  public func expect(
    _ text: String, sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    let bytes = Array(text.utf8)
    if bytes == (try? CommandFile.read(path)) { return }
    if getenv(variable) != nil {
      try CommandFile.write(bytes, to: path)
      Issue.record(
        "\(path) was written anew: read what is new in it", sourceLocation: sourceLocation)
      return
    }
    let difference = Self.lines(text).difference(from: Self.lines(self.text ?? ""))
    Issue.record(
      """
      \(path) differs; \(variable)=1 writes it anew
      new: \(difference.insertions.map(Self.line))
      gone: \(difference.removals.map(Self.line))
      """, sourceLocation: sourceLocation)
  }

  private static func lines(_ text: String) -> [Substring] {
    text.split(separator: "\n", omittingEmptySubsequences: false)
  }

  private static func line(_ change: CollectionDifference<Substring>.Change) -> Substring {
    switch change {
    case .insert(_, let line, _), .remove(_, let line, _): line
    }
  }
}
