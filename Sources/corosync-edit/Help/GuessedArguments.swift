import CorosyncConf

/// The values in a command line that could not be parsed, recognized by their form.
///
/// A value that is missing or ambiguous becomes a placeholder in capitals.
struct GuessedArguments {
  /// The words of other tools that are no values, as in `node add NAME addr ADDRESS`.
  private static let fillers = ["addr", "address", "ip", "link", "model", "net", "options", "to"]

  /// The options and flags that a suggestion repeats: see ``keptOptions``.
  private static let keptOptionsWithValue = [
    "--file", "--cluster", "--output", "--ssh", "--confirm-within", "--state-dir",
  ]
  private static let keptFlags = ["--dry-run", "--here", "--no-reload"]

  /// The long forms of short options.
  private static let longOptions = ["-f": "--file", "-o": "--output", "-n": "--dry-run"]

  // The values by their form, each in the order of the command line.
  private var names: [String] = []
  private var numbers: [String] = []

  /// The numbers that are marked as links, as in `--link 1`, `link 1` or `ring1_addr`.
  private var namedLinks: [String] = []
  private var addresses: [String] = []
  private var networks: [String] = []

  /// The words of the form `NODE=ADDRESS`.
  private var nodeAddresses: [String] = []
  private var priorities: [String] = []

  /// The words of the form `key=NUMBER`.
  private var assignments: [String] = []

  /// The options without which a suggestion would change something that the user did not mean.
  private(set) var keptOptions: [String] = []

  /// All arguments, as the user typed them.
  let typed: [String]

  init(_ arguments: [String]) {
    typed = arguments
    let words = arguments.map { Self.longOptions[$0] ?? $0 }
    for (previous, word) in zip([""] + words, words) {
      if Self.isKept(word, after: previous) {
        keptOptions.append(word)
      } else {
        read(word, after: previous)
      }
    }
  }

  /// Returns true for a kept option or its value, in the forms `--file PATH` and `--file=PATH`.
  private static func isKept(_ word: String, after previous: String) -> Bool {
    if keptFlags.contains(word) || keptOptionsWithValue.contains(previous) { return true }
    return keptOptionsWithValue.contains(String(word.prefix { $0 != "=" }))
  }

  /// Adds a word to the list for its form; `previous` is the word before it.
  private mutating func read(_ word: String, after previous: String) {
    // Such as `--link1`, `ring0_addr` or `link1=10.0.0.1`.
    let linkAndAddress = /-*(?:ring|link)(?<link>[0-7])(?:_addr)?(?:=(?<address>.*))?/
    // Such as `addr=10.0.0.1` or `--priority=20`.
    let nameAndValue = /-*(?<name>addr|host|network|[a-z_]*priority)=(?<value>.+)/
    if let match = word.wholeMatch(of: linkAndAddress) {
      namedLinks.append(String(match.link))
      if let address = match.address { read(String(address), after: "--addr") }
    } else if let match = word.wholeMatch(of: nameAndValue) {
      // A host is read like a positional argument, the other values like those of options.
      read(String(match.value), after: match.name == "host" ? "" : "--\(match.name)")
    } else if IPAddress(word) != nil {
      addresses.append(word)
    } else if IPNetwork(word) != nil {
      networks.append(word)
    } else if Self.isNodeWithAddresses(word) {
      nodeAddresses.append(word)
    } else if previous.hasSuffix("priority"), UInt8(word) != nil {
      priorities.append(word)
    } else if previous == "--link" {
      namedLinks.append(word)
    } else if previous == "link", UInt8(word) != nil {
      namedLinks.append(word)
    } else if previous == "--node" || !previous.hasPrefix("-") {
      // The values of all other options are ignored.
      readPositional(word)
    }
  }

  private mutating func readPositional(_ word: String) {
    if word.hasPrefix("-") || Self.fillers.contains(word) { return }
    if UInt32(word) != nil {
      numbers.append(word)
    } else if word.wholeMatch(of: /[a-z_]+=\d{1,6}/) != nil {
      assignments.append(word)
    } else if word.wholeMatch(of: /[\w.-]+/) != nil {
      names.append(word)
    }
  }

  /// True for `NODE=ADDRESS`, also with several addresses.
  static func isNodeWithAddresses(_ word: String) -> Bool {
    guard let match = word.wholeMatch(of: /\w[\w.-]*=([^,].*)/) else { return false }
    return match.1.split(separator: ",").allSatisfy { IPAddress($0) != nil }
  }

  private func only(_ values: [String]) -> String? { values.count == 1 ? values[0] : nil }

  var node: String { only(names) ?? "NODE" }
  var newName: String { names.last ?? "NAME" }
  var key: String { only(names.filter { $0.contains(".") }) ?? "KEY" }
  var host: String { only(names + addresses) ?? "HOST" }
  var givenLink: String? { only(namedLinks + numbers) }
  var link: String { givenLink ?? "LINK" }
  var votes: String { only(numbers) ?? "VOTES" }
  var priority: String { only(priorities) ?? "PRIORITY" }
  var settings: [String] { assignments.isEmpty ? ["KEY=VALUE"] : assignments }
  var hasAddresses: Bool { !(addresses + networks + nodeAddresses).isEmpty }

  /// The typed arguments, with the value of `--file` as a positional one; `FILE` if there is none.
  var withFileAsArgument: [String] {
    let words = typed.flatMap { word in
      word.hasPrefix("--file=") ? ["--file", String(word.dropFirst("--file=".count))] : [word]
    }
    let others = words.filter { $0 != "-f" && $0 != "--file" }
    return others == words ? ["FILE"] + words : others
  }

  /// The link in a command about a node, where a bare number could be a nodeid.
  var linkOfNode: String {
    if namedLinks.isEmpty { return "0" }
    return only(namedLinks) ?? "LINK"
  }

  /// The options of `node add` for the addresses.
  var addressesOfNewNode: [String] {
    if addresses.isEmpty { return ["--addr", "ADDRESS"] }
    let hasLinkForEachAddress = namedLinks.count == addresses.count
    guard hasLinkForEachAddress else { return addresses.flatMap { ["--addr", $0] } }
    return zip(namedLinks, addresses).flatMap { link, address in ["--addr", "\(link)=\(address)"] }
  }

  /// The options of `link move` for single nodes.
  var addressesOfNodes: [String] {
    if nodeAddresses.isEmpty { return ["--addr", "\(node)=\(only(addresses) ?? "ADDRESS")"] }
    return nodeAddresses.flatMap { ["--addr", $0] }
  }

  /// The options of `link add` and `link move` for the addresses.
  var addressesOfLink: [String] {
    let network = ["--network", only(networks) ?? "NETWORK"]
    if !networks.isEmpty, !nodeAddresses.isEmpty { return network + addressesOfNodes }
    let isForSingleNodes = !(names + addresses + nodeAddresses).isEmpty
    return isForSingleNodes ? addressesOfNodes : network
  }

  /// The options of `qdevice` for the settings that pcs takes as `KEY=VALUE`.
  var deviceOptions: [String] {
    let setting = /(?<key>algorithm|port|tie_breaker|tls)=(?<value>\w+)/
    return typed.compactMap { $0.wholeMatch(of: setting) }.flatMap { match in
      ["--\(match.key.replacing("_", with: "-"))", String(match.value)]
    }
  }

  /// Returns an option that starts or stops services, unless the command is only about a file.
  func onCluster(_ option: String) -> [String] {
    let fileOptions = ["--file", "--output", "--here", "--no-reload"]
    let isAboutFile = keptOptions.contains { kept in
      fileOptions.contains { fileOption in kept.hasPrefix(fileOption) }
    }
    return isAboutFile ? [] : [option]
  }
}
