import CorosyncConf
import SystemPackage

/// Decides which files in a directory are configurations, or templates of one.
enum ConfigurationFileRecognizer {
  /// The endings of backups, patches and documents, which may contain a configuration too.
  private static let ignoredEndings = [
    "~", ".bak", ".backup", ".old", ".orig", ".rej", ".removed", ".rpmnew", ".rpmsave",
    ".dpkg-dist",
    ".dpkg-new", ".dpkg-old", ".md", ".rst",
  ]

  /// True for `corosync.conf`, `*.corosync.conf`, their templates, and `corosync.j2`.
  static func isStandardName(_ name: String) -> Bool {
    let stem = TemplateCheck.withoutExtension(name)
    let rendered = stem ?? name[...]
    return stem == "corosync" || rendered == "corosync.conf" || rendered.hasSuffix(".corosync.conf")
  }

  /// True if the content decides about a file with this name.
  static func isPossibleName(_ name: String) -> Bool {
    name.lowercased().contains("corosync") && !name.hasPrefix(".")
      && !ignoredEndings.contains(where: name.hasSuffix)
  }

  /// Returns true if the content of a regular file is that of a configuration.
  static func hasConfiguration(at path: FilePath) -> Bool {
    let isNamedConf = (TemplateCheck.withoutExtension(path.name) ?? path.name[...])
      .hasSuffix(".conf")
    // An unreadable configuration is picked, so that the reason is reported.
    guard let bytes = try? InputReader.content(of: path.name) else { return isNamedConf }
    guard bytes[...].includes("totem") || bytes[...].includes("nodelist") else { return false }
    let lines = statements(in: bytes, path: path.name)
    let sections = Set(lines.filter(opensSection).map(\.firstWord))
    guard sections.contains("totem") || sections.isSuperset(of: ["nodelist", "quorum"]) else {
      return false
    }
    if isNamedConf { return true }
    // A script or playbook that embeds a configuration begins with something else.
    guard let first = lines.first(where: { !$0.has("compatibility") }) else { return false }
    return opensSection(first)
  }

  /// The lines without tags, comments and blank lines.
  private static func statements(in bytes: [UInt8], path: String) -> [ArraySlice<UInt8>] {
    let tokens = try? TemplateScanner(bytes, path: path).tokens
    let texts = tokens?.filter { $0.kind == .text }.map(\.range) ?? [bytes.indices]
    var visible = [UInt8](repeating: .space, count: bytes.count)
    for index in texts.joined() where bytes[index] < 0x80 { visible[index] = bytes[index] }
    for index in bytes.indices where bytes[index] == .lineFeed { visible[index] = .lineFeed }
    let lines = visible.split { $0 == .lineFeed || $0 == .carriageReturn }.map(\.trimmed)
    // A template with a broken tag still has its tags here.
    let startsOfCommentsAndTags = ["#", "{%", "{{", "{#", "<%"]
    return lines.filter { line in
      !line.isEmpty && !startsOfCommentsAndTags.contains(where: line.has)
    }
  }

  private static func opensSection(_ line: ArraySlice<UInt8>) -> Bool {
    let name = line.prefix(while: \.isOfWord)
    return !name.isEmpty && line[name.endIndex...].trimmed.has("{")
  }
}
