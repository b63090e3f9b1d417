import CorosyncConf

/// The program that manages a machine's firewall.
enum Firewall: String, Codable, Sendable {
  case firewalld
  case ufw

  /// The active firewall of this machine; nil if it is none of these.
  static var here: Firewall? {
    if output(of: "firewall-cmd", ["--state"]) != nil { return .firewalld }
    return output(of: "ufw", ["status"])?.contains("Status: active") ?? false ? .ufw : nil
  }

  /// Returns the commands that open a UDP port.
  func opening(_ port: Int) -> [ShellCommand] {
    switch self {
    case .firewalld:
      ["firewall-cmd --permanent --add-port=\(port)/udp", "firewall-cmd --reload"]
    case .ufw: ["ufw allow \(port)/udp"]
    }
  }
}
