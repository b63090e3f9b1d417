import ArgumentParser
import CorosyncConf

struct CmapCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "cmap", abstract: "Print the cmap keys that a file produces.",
    discussion: """
      The format is that of corosync-cmapctl. The files in the directory uidgid.d next to the file are \
      read too. Keys that corosync adds when it starts are left out.

        corosync-edit cmap
        corosync-edit cmap corosync.conf
      """)

  @OptionGroup var input: InputFileOptions
  @OptionGroup var secrets: SecretOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let loaded = try ConfigurationWithUidgid(input.files)
    let entries = loaded.shown(withSecrets: secrets.showSecrets).projection.entries
    if console.format == .json {
      let json = entries.map { entry -> JSONObject in
        let value = isHidden(entry) ? ConfigurationTree.secret : .value(entry.value)
        return ["key": "\(entry.key)", "type": entry.value.type.label, "value": value]
      }
      try console.output(json: json)
    } else {
      console.output(bytes: entries.flatMap { line(of: $0) + [0x0A] })
    }
    try loaded.report(to: console)
  }

  private func line(of entry: Projection.Entry) -> [UInt8] {
    if isHidden(entry) {
      return Array("\(entry.key) (\(entry.value.type.label)) = \(Secrets.replacement)".utf8)
    }
    return console.isTerminal ? Array(entry.description.utf8) : entry.cmapctlLine
  }

  private func isHidden(_ entry: Projection.Entry) -> Bool {
    !secrets.showSecrets
      && Secrets.hides(entry.key.description, value: entry.value.stringBytes ?? [])
  }
}
