/// The option `core.hosts` of crmsh: the login for each node, and for the host of a quorum device.
///
/// `crm cluster join` fails if a member is missing there. Source: crmsh's `HostUserConfig`.
struct CrmshHosts {
  struct Login: Equatable, CustomStringConvertible {
    let user: String
    let host: String

    var description: String { "\(user)@\(host)" }
  }

  /// The files with crmsh's options; the first one overrides the second.
  private static let paths = ["/root/.config/crm/crm.conf", "/etc/crm/crm.conf"]

  /// The logins; never empty.
  let logins: [Login]

  /// Returns nil if the option is not set.
  init?(in files: WorkloadFileReader) {
    let value = Self.paths.lazy.compactMap { Self.value(in: files.lines(of: $0)) }.first ?? ""
    logins = value.split { $0 == "," || $0.isWhitespace }.compactMap { entry in
      guard let sign = entry.lastIndex(of: "@") else { return nil }
      return Login(user: String(entry[..<sign]), host: String(entry[sign...].dropFirst()))
    }
    if logins.isEmpty { return nil }
  }

  /// Returns the value of the option in an INI file, with its continuation lines.
  private static func value(in lines: [Substring]) -> String? {
    let core = lines.drop { !$0.hasPrefix("[core]") }.dropFirst().prefix { !$0.hasPrefix("[") }
    let rest = core.drop { $0.prefixMatch(of: /hosts\s*[=:]/) == nil }
    guard let first = rest.first?.trimmingPrefix(/hosts\s*[=:]/) else { return nil }
    let continued = rest.dropFirst().prefix { $0.first?.isWhitespace == true }
    return ([first] + continued).joined(separator: " ")
  }
}
