import TestSupport

/// A folder with files to lint.
struct LintBench {
  let folder: CommandFolder

  init() throws { folder = try CommandFolder() }

  /// A configuration with one finding, of rule `duplicate-node-id`, in line 17.
  static let faulty = goodFile.replacing("nodeid: 2", with: "nodeid: 1")

  /// A configuration with one finding that has a safe repair, in line 1.
  static let repairable = "# corosync-edit: ignore duplicate-node-id was 2\n" + goodFile

  /// The text, changed to that of another cluster.
  static func cluster(_ number: Int, _ text: String) -> String {
    text.replacing("example", with: "example\(number)").replacing("10.0.", with: "10.\(number).")
  }

  /// Writes a file, and makes the folders in its name.
  @discardableResult func write(_ name: String, _ text: String) throws -> String {
    try write(name, Array(text.utf8))
  }

  @discardableResult func write(_ name: String, _ bytes: [UInt8]) throws -> String {
    if let slash = name.lastIndex(of: "/") {
      _ = try CommandProcess.run(["mkdir", "-p", folder[String(name[..<slash])]])
    }
    return try folder.write(name, bytes)
  }

  func text(_ name: String) throws -> String { try CommandFile.text(folder[name]) }
}
