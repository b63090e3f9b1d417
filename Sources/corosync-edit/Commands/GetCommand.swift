import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

struct GetCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "get", abstract: "Print the value of a key, or all keys in a section.",
    discussion: """
      If the key is not set, the command names the value in effect, and exits with 1.

        corosync-edit get totem.token
      """)

  @Argument(
    help: "The path to print, such as totem.token, nodelist, or 'nodelist.node[name=uno]'.",
    transform: { try ConfigurationPath(parsing: $0) })
  var path: ConfigurationPath

  @OptionGroup var secretOptions: SecretOptions
  @OptionGroup var input: InputFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let file = input.files.path
    let release = input.files.target.corosync ?? .newest
    let document = Document(try InputReader.read(file), release: release)
    let showsSecrets = secretOptions.showSecrets
    let values = DocumentIndex(document).values(at: path)
    lazy var secrets = Secrets(in: document)
    // Paths can contain secrets too: a broken line may turn a secret into the name of a section.
    func name(of found: DocumentIndex.FoundValue) -> String {
      showsSecrets ? "\(found.path)" : secrets.redacted("\(found.path)")
    }
    func isHidden(_ found: DocumentIndex.FoundValue) -> Bool {
      !showsSecrets && secrets.hides(found.value, ofKey: found.path.last.name)
    }
    if console.format == .json {
      let json = values.map { found -> JSONObject in
        // A secret is null, not missing.
        let value: any Encodable =
          if isHidden(found) {
            ConfigurationTree.secret
          } else {
            String(decoding: found.value, as: UTF8.self)
          }
        return ["path": name(of: found), "value": value]
      }
      try console.output(json: json)
    }
    try document.requireSections(in: file)
    guard !values.isEmpty else {
      // The file may have the name with a wrong character that looks like the right one, so the
      // first syntax finding is shown as a possible cause.
      let cause = SyntaxRule.findings(in: document).first.map {
        "; \(FindingText(path: file, document: document).place($0.range)): \($0.message)"
      }
      if document.bytes.isEmpty { throw CommandError(.refused, "\"\(escaped(file))\" is empty") }
      // Only the defaults depend on the installed corosync, which takes time to find.
      let installed = Configuration(Document(document.bytes, release: input.files.target.release))
      if cause == nil, let value = installed.valueInEffect(ofUnsetKey: path) {
        console.complain([
          "\(path.label) is not set; in effect: \(value)",
          hintLine("for its default: \(command: "corosync-edit explain \(path.names)")"),
        ])
        throw ExitStatus.refused.code
      }
      let missing = "\"\(escaped(file))\" has no \"\(path.label)\""
      throw CommandError(.refused, missing + (cause ?? path.didYouMean))
    }
    let isOne = values.count == 1 && values[0].path == path
    if isOne, isHidden(values[0]) {
      throw CommandError(
        .refused, "\"\(path.label)\" is a secret", hints: ["to print it, add --show-secrets"])
    }
    guard console.format == .text else { return }
    for found in values {
      let value = isHidden(found) ? ShowOutputFormatter.hiddenSecret : escaped(found.value)
      console.output(value: isOne ? value : "\(name(of: found)): \(value)")
    }
  }
}
