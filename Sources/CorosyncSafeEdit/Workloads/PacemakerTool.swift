import CorosyncConf
import CorosyncStore

/// A call of one of Pacemaker's command-line tools on this machine.
struct PacemakerTool {
  /// The time limit of a call in seconds.
  static let limit = 90

  private let name: String
  private let arguments: [String]

  init(_ name: String, _ arguments: [String]) {
    self.name = name
    self.arguments = arguments
  }

  static let queryCIB = PacemakerTool("cibadmin", ["--query"])

  static func setMaintenance(_ isOn: Bool) -> PacemakerTool {
    PacemakerTool("crm_attribute", ["-n", "maintenance-mode"] + (isOn ? ["-v", "true"] : ["-D"]))
  }

  static func setClusterName(_ name: String) -> PacemakerTool {
    PacemakerTool("crm_attribute", ["-n", "cluster-name", "-v", name])
  }

  static let listNodes = PacemakerTool("crm_node", ["--list"])

  static func forget(_ node: String) -> PacemakerTool {
    PacemakerTool("crm_node", ["--remove=\(node)", "--force"])
  }

  /// Sets a permanent node attribute, or deletes it if `value` is nil.
  static func setAttribute(_ name: String, of node: String, to value: String?) -> PacemakerTool {
    let action = value.map { ["--update", $0] } ?? ["--delete"]
    return PacemakerTool("crm_attribute", ["--node", node, "--name", name] + action)
  }

  /// The command with which a user does the same.
  var command: ShellCommand { ShellCommand(words: [name] + arguments) }

  /// Runs the tool, and returns its output; throws if it fails.
  ///
  /// With `copy`, the tool works on that instead of the cluster. `tolerated` has
  /// the exit codes that are no failure.
  @discardableResult
  func run(on copy: ScratchCIB? = nil, tolerating tolerated: Set<Int32> = []) throws -> [UInt8] {
    var program = ExternalProgram(name, arguments, limit: Self.limit)
    program.outputLimit = 1 << 26
    program.variables["CIB_file"] = copy?.path
    let result = try program.run()
    guard result.isSuccess || tolerated.contains(result.status) else {
      let complaint = Self.complaint(in: result.errors).map { ": \($0)" } ?? ""
      throw NodeRefusal("\"\(command)\" failed\(complaint)")
    }
    return result.output
  }

  /// Leaves out the lines that quote the CIB, because they may have the password of a fence device.
  static func complaint(in errors: String) -> ProgramComplaint? {
    let lines = errors.split(whereSeparator: \.isNewline)
    return ProgramComplaint(lines.filter { !$0.contains(/\w=["']/) }.joined(separator: "\n"))
  }
}
