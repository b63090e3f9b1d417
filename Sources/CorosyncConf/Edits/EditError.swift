/// An error that says why a change can't be made.
@nonexhaustive
public enum EditError: Error, Sendable, Hashable, CustomStringConvertible {
  /// No section of the file has this path.
  case noSuchSection(ConfigurationPath)
  /// No key of the file has this path.
  case noSuchKey(ConfigurationPath)
  /// Several sections have this path, and the daemon keeps them apart; `choices` has a path for
  /// each.
  case ambiguous(ConfigurationPath, choices: [ConfigurationPath])
  /// Several lines have this key, and the daemon uses all of them.
  ///
  /// `choices` has a path for each line, and `addition` is the path that adds another one.
  case severalLines(ConfigurationPath, choices: [ConfigurationPath], addition: ConfigurationPath)
  /// The last part of the path has a selector, so it names a section and not a key.
  case notAKey(ConfigurationPath)
  /// A name can't be written so that the daemon reads it back.
  case unwritableName(String, reason: String)
  /// A value can't be written so that the daemon reads it back.
  case unwritableValue(String, reason: String)
  /// A section of this kind can't be made by setting a key; `instead` says how to add one.
  case notMade(ConfigurationPath, instead: String)
  /// The daemon can't read the file, or parses its sections differently from how they appear;
  /// `problems` is the number of faulty lines.
  case notWellFormed(problems: Int)
  /// The daemon would load different keys from the file after it was formatted.
  case wouldChangeMeaning
  /// The file lacks what a conversion needs; each element is a clause.
  case notConvertible([String])
  /// `config_version` has the highest possible value, so it can't be raised.
  case versionAtMaximum(UInt64)
  /// The change doesn't fit the file, or would harm corosync or the cluster.
  ///
  /// The first value is the reason, a clause. `instead` says what to do; nil if the reason already
  /// says that.
  case refused(String, instead: String? = nil)
  /// Two changes of one file contradict each other in these keys and sections, at least one.
  case conflicts([MergeConflict])
  /// Two changes of one file can't be merged at all; the value is a clause that says why.
  case notMergeable(String)

  public var description: String {
    switch self {
    case .noSuchSection(let path): "there is no section \"\(path.label)\""
    case .noSuchKey(let path): "there is no key \"\(path.label)\""
    case .ambiguous(let path, let choices):
      "\"\(path.label)\" matches more than one section; choose one: "
        + choices.map { "\"\($0.label)\"" }.joined(separator: ", ")
    case .severalLines(let path, let choices, let addition):
      "\"\(path.label)\" has several lines, all of which apply; to replace one choose "
        + choices.map { "\"\($0.label)\"" }.joined(separator: ", ")
        + "; to add one, \"\(addition.label)\""
    case .notAKey(let path): "\"\(path.label)\" names a section, not a key"
    case .unwritableName(let name, let reason):
      "\"\(Secrets.hidden(inValue: name))\" is not a valid name: \(reason)"
    case .unwritableValue(let value, let reason):
      "\"\(Secrets.hidden(inValue: value))\" is not a valid value: \(reason)"
    case .notMade(let path, let instead): "there is no section \"\(path.label)\"; \(instead)"
    case .notWellFormed(let problems):
      "corosync can't parse the file (\(counted(problems, "line is", "lines are")) invalid), so it "
        + "was not changed"
    case .wouldChangeMeaning:
      "formatting would change how corosync reads the file, so it was not changed; please report "
        + "this bug and attach the file"
    case .notConvertible(let missing):
      "the file can't be converted: " + missing.joined(separator: "; ")
    case .versionAtMaximum(let version):
      "config_version \(version) is the maximum; set a low one on all nodes, then restart corosync "
        + "on all of them"
    case .refused(let reason, let instead): reason + (instead.map { "; \($0)" } ?? "")
    case .conflicts(let conflicts):
      "conflicting changes to the same keys: "
        + conflicts.map(\.description).joined(separator: "; ")
    case .notMergeable(let reason): "the changes can't be merged: \(reason)"
    }
  }
}
