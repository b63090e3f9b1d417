import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

struct SetCommand: ChangingCommand {
  static let configuration = CommandConfiguration(
    commandName: "set", abstract: "Set configuration keys, such as timeouts or logging.",
    discussion: """
      A path names the sections and the key, separated by dots. A selector in brackets picks one \
      of several sections with the same name. Timers accept a unit: 500ms, 10s, 2m. "corosync-edit \
      explain PATH" describes a key. The output says whether each value applies on reload or needs \
      a restart.

        corosync-edit set totem.token 5000
        corosync-edit set totem.token=10s 'nodelist.node[name=uno].quorum_votes=2'
        corosync-edit set totem.token=5000 --unset totem.consensus
        corosync-edit set totem.token 5000 --file other.conf
      """)

  @Argument(
    help: ArgumentHelp(
      "A path and its value, or several PATH=VALUE.", valueName: "path=value"))
  var arguments: [String]

  @Flag(help: "Translate true and false to what the key expects, such as on, yes or 1.")
  var booleans = false

  @Option(
    help: ArgumentHelp(
      "Also remove this key or section, in the same change; can be repeated.", valueName: "path"),
    transform: { try ConfigurationPath(parsing: $0) })
  var unset: [ConfigurationPath] = []

  @OptionGroup var options: AllChangeOptions

  func run() throws {
    let typed: [SetKey]
    do {
      typed = try assignments().map { booleans ? try $0.translatingBoolean() : $0 }
    } catch let error where error is ConfigurationPathError || error is EditError {
      throw ValidationError("\(error)")
    }
    let target = try TargetFile(files, console, for: change)
    let operations = typed.map { $0.translatingDuration() }
    var frontEnd = ChangeFrontEnd(target, change)
    frontEnd.corrections[.keyNotRead] = correctedCommand(for: operations, target).map {
      "you probably meant: \(command: $0)"
    }
    try frontEnd.run(.operations(try target.removals(of: unset) + operations))
  }

  /// Returns a corrected command if the typed one would write a key that no program reads.
  private func correctedCommand(for operations: [SetKey], _ target: TargetFile) -> ShellCommand? {
    if operations.allSatisfy({ Self.namesKey($0.path.description) }) { return nil }
    guard let live = try? target.configuration() else { return nil }
    var document = live.document
    for operation in operations {
      guard let changed = try? operation.apply(to: document) else { return nil }
      document = changed
    }
    let unread = MisnamedKey.added(to: Configuration(document), since: live, areSetByPath: true)
    if unread.isEmpty { return nil }
    var words = Invocation.current.arguments
    // Each unread key must have exactly one correction, which replaces its path in the arguments.
    for key in unread {
      guard let operation = operations.first(where: { $0.path.names == key.names }),
        key.meant.count == 1, let meant = operation.path.replaced(by: key.meant[0], in: live)
      else { return nil }
      let typed = operation.path.description
      guard let index = words.firstIndex(where: { $0 == typed || $0.hasPrefix("\(typed)=") }) else {
        return nil
      }
      let wouldSetKeyTwice = operations.contains { $0.path.description == meant }
      if wouldSetKeyTwice { return nil }
      let signAndValue = words[index].dropFirst(typed.count)
      words[index] = meant + signAndValue
    }
    return "corosync-edit \(Secrets.hidden(inCommand: words))"
  }

  private static let hintToQuote = "if the value contains spaces, quote it"

  /// Reads the arguments: `PATH VALUE` if the first has no equals sign, or else `PATH=VALUE` each.
  private func assignments() throws -> [SetKey] {
    if let first = arguments.first, Self.split(first) == nil {
      return [try assignment(toPath: first)]
    }
    return try arguments.map { argument in
      guard let (path, value) = Self.split(argument) else {
        throw ValidationError("\"\(redacted(argument))\" is not of the form PATH=VALUE")
      }
      return SetKey(try ConfigurationPath(parsing: path), to: value)
    }
  }

  /// Reads the form `PATH VALUE`, in which all words after the path are the value.
  private func assignment(toPath path: String) throws -> SetKey {
    try StrayFileArgumentCheck.refuseConfiguration(among: arguments)
    let words = arguments.dropFirst()
    if words.isEmpty {
      throw CommandError(
        .usage, "the new value is missing", hints: ["put it after \"\(redacted(path))\""])
    }
    // After a known key, the first word is its value even if it looks like another key.
    let doubtfulWords = Self.namesKey(path) ? words.dropFirst() : words
    if let other = doubtfulWords.first(where: Self.namesKey) {
      throw CommandError(
        .usage, "\"\(redacted(other))\" would become part of the value of \"\(redacted(path))\"",
        hints: ["to set several keys, write each as PATH=VALUE", Self.hintToQuote])
    }
    // The word is not shown, because it may be a part of a secret.
    if words.dropFirst().contains(where: StrayFileArgumentCheck.mayBeFile) {
      throw CommandError(
        .usage, "an argument after the value looks like a file",
        hints: [StrayFileArgumentCheck.hint, Self.hintToQuote])
    }
    return SetKey(try ConfigurationPath(parsing: path), to: words.joined(separator: " "))
  }

  /// True if a word is the path of a key that corosync has, with or without a value.
  private static func namesKey(_ word: String) -> Bool {
    guard let path = try? ConfigurationPath(parsing: split(word)?.path ?? word),
      let section = path.parent
    else { return false }
    return Catalogue.key(path.last.name, inSection: section.names)?.isWildcard == false
  }

  /// Divides `PATH=VALUE` at the first equals sign that is not in a selector.
  static func split(_ argument: String) -> (path: String, value: String)? {
    guard let sign = argument.indicesOutsideSelectors.first(where: { argument[$0] == "=" }) else {
      return nil
    }
    return (String(argument[..<sign]), String(argument[sign...].dropFirst()))
  }
}

extension String {
  /// The places in the path of a key that are not between brackets.
  var indicesOutsideSelectors: [Index] {
    var isInSelector = false
    return indices.filter { index in
      if self[index] == "[" { isInSelector = true }
      if self[index] == "]" { isInSelector = false }
      return !isInSelector
    }
  }
}

extension ConfigurationPath {
  /// The corrected path, in which `meant` replaces the mistyped name or the whole path.
  ///
  /// If `meant` is only the name of a key, the section of this path is kept. Nil if the user has to
  /// choose one of several sections.
  fileprivate func replaced(by meant: String, in configuration: Configuration) -> String? {
    if !meant.contains(".") { return (parent.map { "\($0)." } ?? "") + meant }
    guard let path = try? ConfigurationPath(parsing: meant) else { return nil }
    // Any value will do for this trial, which fails if the path fits several sections.
    let canBeSet = (try? SetKey(path, to: "1").edits(in: configuration.index)) != nil
    return canBeSet ? meant : nil
  }
}
