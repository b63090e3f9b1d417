public import SystemPackage

/// Several changes of a file that belong together, on record until the last one is made.
///
/// The file is valid and usable after each change, so an interrupted series can be resumed or
/// rolled back. The record does not say which changes were made; the content of the file shows
/// that.
public struct ChangeSeries: Hashable, Sendable {
  /// The version of the text format that this code reads and writes.
  static let formatVersion = 2

  /// The maximum number of changes in a series.
  package static let limit = 64

  /// The planned changes of a series.
  public struct Plan: Hashable, Sendable {
    /// The purpose of the series; the same command always has the same purpose.
    public var purpose: String

    /// A title for each change, in order: at least one, and at most 64.
    public var titles: [String]

    /// The content before the first change and after each change: one more than there are titles.
    public var contents: [[UInt8]]

    /// The numeric id of the user who makes the changes.
    public var user: UInt32

    /// The login name of this user.
    public var login: String?

    /// True if, on Proxmox VE, each step has to change the local copies of the nodes.
    ///
    /// False if the user has accepted that the steps replace only the shared file, although the
    /// nodes then can't undo them by themselves.
    package var needsOwnCopies = true

    /// The seconds in which the change has to be confirmed even if it is resumed; nil for none.
    package var secondsToConfirm: Int?

    /// The ssh targets at which the nodes were reached, by their names or nodeids.
    package var logins: [String: String] = [:]

    /// Creates a plan; traps if the numbers of titles and contents do not match.
    package init(
      purpose: String, titles: [String], contents: [[UInt8]], user: UInt32, login: String? = nil
    ) {
      precondition(contents.count == titles.count + 1, "a content before and after each change")
      precondition((1...ChangeSeries.limit).contains(titles.count), "too few or many changes")
      self.purpose = purpose
      self.titles = titles
      self.contents = contents
      self.user = user
      self.login = login
    }
  }

  /// The name of the series, which includes the time of its start.
  public let id: EntryID

  /// The file that is changed, without symbolic links.
  public let file: FilePath

  /// The planned changes.
  public let plan: Plan

  /// The program that started the series.
  public let process: ProcessFacts
}

extension ChangeSeries {
  /// The text of the series' record.
  package var text: [UInt8] {
    var text = KeyValueText()
    text.append("corosync-edit-series", String(Self.formatVersion).utf8)
    text.append("id", id.description.utf8)
    text.append("file", file.bytes)
    text.append("purpose", plan.purpose.utf8)
    text.append("user", String(plan.user).utf8)
    text.append("login", plan.login?.utf8)
    if !plan.needsOwnCopies { text.append("own-copies", "no".utf8) }
    text.append("confirm-within", plan.secondsToConfirm.map { String($0).utf8 })
    let logins = plan.logins.map { node, target in "\(node)=\(target)" }.sorted()
    for (number, login) in logins.enumerated() {
      text.append("ssh-\(number + 1)", login.utf8)
    }
    process.append(to: &text)
    text.append("changes", String(plan.titles.count).utf8)
    for (number, title) in plan.titles.enumerated() {
      text.append("change-\(number + 1)", title.utf8)
    }
    for (number, content) in plan.contents.enumerated() {
      text.append("sha256-\(number)", Checksum(content).text.utf8)
      text.append("content-\(number)", content)
    }
    return text.bytes
  }

  /// Parses the record at `path`.
  init(text bytes: [UInt8], at path: FilePath) throws(StoreError) {
    do throws(EntryDamage) {
      guard let text = KeyValueText(bytes) else { throw .brokenLine }
      let version = try text.required("corosync-edit-series") { $0 }
      guard version == String(Self.formatVersion) else { throw .unknownFormat(version) }
      id = try text.required("id") { EntryID($0) }
      guard path.lastComponent?.string == id.description else { throw .wrongID(id) }
      file = try text.requiredPath("file")
      process = try ProcessFacts(text)
      plan = try Plan(text)
    } catch {
      throw .entryDamaged(path, error)
    }
  }
}

extension ChangeSeries.Plan {
  fileprivate init(_ text: KeyValueText) throws(EntryDamage) {
    let count = try text.required("changes") { Int($0) }
    guard (1...ChangeSeries.limit).contains(count) else { throw .badValue(key: "changes") }
    var titles: [String] = []
    for number in 1...count { titles.append(try text.required("change-\(number)") { $0 }) }
    let contents = try Self.contents(in: text, ofChanges: count)
    self.init(
      purpose: try text.required("purpose") { $0 }, titles: titles, contents: contents,
      user: try text.required("user") { UInt32($0) }, login: text.text("login"))
    needsOwnCopies = text.text("own-copies") != "no"
    secondsToConfirm = text.text("confirm-within").flatMap { Int($0) }
    // The value of each key `ssh-N` is `NODE=TARGET`.
    for key in text.values.keys where key.hasPrefix("ssh-") {
      guard let login = text.text(key), let sign = login.lastIndex(of: "=") else { continue }
      logins[String(login[..<sign])] = String(login[sign...].dropFirst())
    }
  }

  /// Reads the content before the first change and after each one, and verifies their checksums.
  private static func contents(
    in text: KeyValueText, ofChanges count: Int
  ) throws(EntryDamage) -> [[UInt8]] {
    var contents: [[UInt8]] = []
    for number in 0...count {
      guard let content = text.values["content-\(number)"],
        Checksum(content).text == text.text("sha256-\(number)")
      else { throw .badValue(key: "content-\(number)") }
      contents.append(content)
    }
    return contents
  }
}
