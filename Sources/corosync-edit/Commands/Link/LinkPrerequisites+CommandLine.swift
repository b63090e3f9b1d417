import CorosyncConf
import CorosyncSafeEdit

extension LinkPrerequisites {
  /// Returns the advice with the one command that provides all that is lacking.
  ///
  /// `file` is the path that the user gave, and `isRunning` is true if a cluster runs that file.
  func advice(for file: String?, isRunning: Bool) -> String {
    let placeholder = "HOST"
    var words: [String]
    if otherTransport == nil {
      words = ["set"] + unnamedNodes.map { "\($0.path)=\($0.name ?? placeholder)" }
    } else {
      words = ["convert", "--in-place"] + (isRunning ? ["--restart"] : [])
      words += unnamedNodes.flatMap { node in
        ["--name", "\(node.address ?? "ADDRESS")=\(node.name ?? placeholder)"]
      }
    }
    if let file { words += ["--file", file] }
    return "\(advice); run: \(here: "corosync-edit \(words)")"
  }
}
