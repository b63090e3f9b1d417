import CorosyncConf
import CorosyncStore

/// The program that manages a machine's firewall.
enum FirewallTool: String, Codable, Sendable {
  case firewalld
  case ufw

  /// The active firewall of this machine; nil if it is none of these.
  static var here: FirewallTool? {
    if ExternalProgram("firewall-cmd", ["--state"]).successfulRun() != nil { return .firewalld }
    let status = ExternalProgram("ufw", ["status"]).successfulRun()
    return status?.text.contains("Status: active") == true ? .ufw : nil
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
