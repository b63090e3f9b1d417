/// A key file that comes into use although every user can read it.
enum NewKeyFileExposedHazard: HazardRule {
  static let ids = KeyFileExposedRule.ids

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    guard let path = subject.new.keyPath, path != subject.old.keyPath,
      let file = subject.host?.keyFile, file.fault == nil, let mode = file.permissions,
      mode & 0o004 != 0
    else { return [] }
    let command: ShellCommand = "chmod 0400 \(file.path)"
    return [
      hazard(
        "every user can read the key file \"\(redacted(file.path))\", and so read and forge "
          + "cluster traffic",
        advice: "first run on every node: \(command)", at: subject.new.totem.crypto.keyFile?.range)
    ]
  }
}
