import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct GetCommand: ResultCommand {
  static let configuration = CommandConfiguration(
    commandName: "get", abstract: "Print the value of a key of the file, or all keys of a section.",
    discussion: """
      Prints the values that corosync uses, as they are written. For one key, only the value is \
      printed. For one or more sections, each line has a path and a value. Ends with status 1 if \
      the file has no such key, or if it is a secret (totem.key) and --show-secrets is not given. \
      In the JSON of a section, secrets are null.
      """)

  @Argument(
    help: "The path to print, such as totem.token, nodelist, or 'nodelist.node[name=uno]'.",
    transform: { try ConfigurationPath(parsing: $0) })
  var path: ConfigurationPath

  @OptionGroup var secrets: SecretOptions
  @OptionGroup var input: InputOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let files = input.files
    try ValueReport(
      path: path, file: files.file, release: files.target.corosync ?? .newest,
      showsSecrets: secrets.showSecrets, format: output.format, console: output.console
    ).print()
  }
}

/// The values at a path in a file.
struct ValueReport {
  let path: ConfigurationPath

  /// The path of the file; nil for that of the running corosync.
  var file: String?
  var release = Release.newest
  var showsSecrets = false
  var format = OutputOptions.Format.text
  var console = Console()

  func print() throws {
    let file = file ?? Daemon.file()
    let document = Document(try InputFile.read(file), release: release)
    let values = DocumentIndex(document).values(at: path)
    lazy var secrets = Secrets(in: document)
    // Paths can contain secrets too: a broken line may turn a secret into the name of a section.
    func name(of found: DocumentIndex.FoundValue) -> String {
      showsSecrets ? "\(found.path)" : secrets.redacted("\(found.path)")
    }
    func isHidden(_ found: DocumentIndex.FoundValue) -> Bool {
      !showsSecrets && secrets.hides(found.value, ofKey: found.path.last.name)
    }
    if format == .json {
      let json = values.map { found -> JSONObject in
        // A secret is null, not missing.
        let value: any Encodable =
          isHidden(found)
          ? ConfigurationTree.secret : String(decoding: found.value, as: UTF8.self)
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
      if document.bytes.isEmpty { throw Failure(.refused, "\"\(escaped(file))\" is empty") }
      throw Failure(
        .refused, "\"\(escaped(file))\" has no \"\(path.label)\"\(cause ?? path.didYouMean)")
    }
    let isOne = values.count == 1 && values[0].path == path
    if isOne, isHidden(values[0]) {
      throw Failure(.refused, "\"\(path.label)\" is a secret; --show-secrets prints it")
    }
    guard format == .text else { return }
    for found in values {
      let value = isHidden(found) ? ShowReport.hiddenSecret : escaped(found.value)
      console.output(value: isOne ? value : "\(name(of: found)): \(value)")
    }
  }
}

extension ValueReport {
  /// The report of `get PATH` and `get PATH --file FILE`; nil for all other arguments.
  ///
  /// This is a shortcut past ArgumentParser: scripts call `get` often, and the usual parsing takes
  /// three times as long as the answer.
  init?(arguments: [String]) {
    guard arguments.first == "get", arguments.count == 2 || arguments.count == 4,
      !arguments[1].hasPrefix("-"), let path = try? ConfigurationPath(parsing: arguments[1])
    else { return nil }
    self.path = path
    guard arguments.count == 4 else { return }
    guard ["-f", "--file"].contains(arguments[2]), !arguments[3].hasPrefix("-") else { return nil }
    file = arguments[3]
  }
}
