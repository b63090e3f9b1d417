import CorosyncConf
import CorosyncStore
import Glibc

/// Links from findings to the page that explains all rules.
enum RuleDocumentationLinks {
  /// The copy of the page that the Debian package installs.
  private static let installed = "/usr/share/doc/corosync-edit/Documentation/rules.md"

  /// The URL of the page; nil if the user names none and no copy is installed.
  private static let address: String? = {
    if let given = variable("COROSYNC_EDIT_RULES_URL") { return given.isEmpty ? nil : given }
    return access(installed, R_OK) == 0 ? "file://\(installed)" : nil
  }()

  /// Returns the URL of a rule's section; nil if there is no page, or the rule is not on it.
  static func url(of rule: RuleID) -> String? {
    guard let address, LintRules.isKnown(rule) else { return nil }
    return "\(address)#\(rule.rawValue)"
  }
}
