import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct CmapCommand: ResultCommand {
  static let configuration = CommandConfiguration(
    commandName: "cmap", abstract: "Print the keys that corosync would load from a file.",
    discussion: """
      Prints one line for each key, sorted, in the format of corosync-cmapctl. On a terminal, \
      control characters are made visible; other output has the exact bytes. Secrets (totem.key) \
      are printed as "(secret)", or as null in JSON, unless you give --show-secrets. Keys that \
      corosync adds when it starts are left out.

      The files in the folder uidgid.d beside the file are read too, sorted by name. corosync \
      reads them in the order of the directory, but gets the same keys. Ends with status 1 if \
      corosync would refuse the file.
      """)

  @OptionGroup var input: InputOptions
  @OptionGroup var secrets: SecretOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let loaded = try LoadedConfiguration(input.files)
    let entries = loaded.shown(withSecrets: secrets.showSecrets).projection.entries
    if output.format == .json {
      let json = entries.map { entry -> JSONObject in
        let value = isHidden(entry) ? ConfigurationTree.secret : .value(entry.value)
        return ["key": "\(entry.key)", "type": entry.value.type.label, "value": value]
      }
      try console.output(json: json)
    } else {
      console.output(bytes: text(of: entries))
    }
    try loaded.report(to: output.console)
  }

  private func text(of entries: [Projection.Entry]) -> [UInt8] {
    let escapes = console.isTerminal
    return entries.flatMap { entry in
      if isHidden(entry) {
        return Array(
          "\(entry.key) (\(entry.value.type.label)) = \(Secrets.replacement)\n".utf8)
      }
      return (escapes ? Array(entry.description.utf8) : entry.cmapctlLine) + [0x0A]
    }
  }

  private func isHidden(_ entry: Projection.Entry) -> Bool {
    !secrets.showSecrets
      && Secrets.hides(entry.key.description, value: entry.value.stringBytes ?? [])
  }
}
