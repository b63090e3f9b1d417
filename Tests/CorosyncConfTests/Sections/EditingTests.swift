import CorosyncConf
import Testing

/// Keys in every section of the catalogue can be read, set and removed.
@Suite struct EditingTests {
  @Test(arguments: SampleKey.all)
  func everyKeyCanBeSetAndIsLoadedAndFound(_ sample: SampleKey) throws {
    let document = try SetKey(sample.path, to: sample.value).apply(to: .base)
    let projection = Projection(document)
    #expect(document.isWellFormed && projection.firstRefusal == nil)
    let found = DocumentIndex(document).values(at: sample.path)
    #expect(found.map { String(decoding: $0.value, as: UTF8.self) } == [sample.value])
    let isLoaded = projection.entries.contains {
      Catalogue.key(for: $0.key) == sample.key && $0.origin.range == found.first?.value.indices
    }
    // The number of a link is only a part of the names of its keys.
    #expect(isLoaded || sample.key.name == "linknumber")
  }

  @Test(arguments: SampleKey.all)
  func everyKeyCanBeRemovedAgain(_ sample: SampleKey) throws {
    let document = try SetKey(sample.path, to: sample.value).apply(to: .base)
    let removed = try UnsetKey(sample.path).apply(to: document)
    if !sample.isIdentity { #expect(DocumentIndex(removed).values(at: sample.path).isEmpty) }
    #expect(removed.bytes.count < document.bytes.count && removed.isWellFormed)
  }

  @Test(arguments: SampleKey.all)
  func settingTheSameValueAgainChangesNothing(_ sample: SampleKey) throws {
    let document = try SetKey(sample.path, to: sample.value).apply(to: .base)
    #expect(try SetKey(sample.path, to: sample.value).edits(in: DocumentIndex(document)).isEmpty)
  }

  @Test(arguments: [
    ("logging.logger_subsys.QUORUM.debug", "logging.logger_subsys[subsys=QUORUM].debug"),
    ("logging.logger_subsys.QUORUM", "logging.logger_subsys[subsys=QUORUM]"),
    ("logging.logger_subsys.debug", "logging.logger_subsys.debug"),
    ("logging.logging_daemon.q.debug", "logging.logging_daemon[name=q].debug"),
    ("totem.interface.1.mcastport", "totem.interface[linknumber=1].mcastport"),
    ("nodelist.node.0.nodeid", "nodelist.node[0].nodeid"),
  ])
  func theDaemonsSpellingIsUnderstood(_ spelling: String, _ path: String) throws {
    #expect(try ConfigurationPath(parsing: spelling).description == path)
  }
}

/// A key of the catalogue with a path and a value that a file can have.
struct SampleKey: CustomStringConvertible {
  let key: CatalogueKey
  let path: ConfigurationPath
  let value: String

  var description: String { path.description }

  /// True if the key identifies its section.
  var isIdentity: Bool { ["linknumber", "subsys"].contains(key.name) || path == Self.nodeName }

  private static let nodeName = try? ConfigurationPath(parsing: "nodelist.node[0].name")

  /// All keys of the catalogue that files have, each once.
  static let all: [SampleKey] = Catalogue.keys.filter { $0.origin == .file && !$0.isWildcard }
    .compactMap { SampleKey($0) }

  init?(_ key: CatalogueKey) {
    let section =
      switch key.section {
      case "totem.interface": "totem.interface[linknumber=1]."
      case "totem.interface.member": "totem.interface[linknumber=1].member."
      case "nodelist.node": "nodelist.node[0]."
      case "logging.logger_subsys": "logging.logger_subsys[subsys=QUORUM]."
      case "logging.logging_daemon": "logging.logging_daemon[name=other]."
      case "": ""
      default: "\(key.section)."
      }
    let name =
      switch key.name {
      case "ringX_addr": "ring1_addr"
      case "exec_NAME": "exec_ping"
      default: key.name
      }
    guard let path = try? ConfigurationPath(parsing: section + name) else { return nil }
    self.key = key
    self.path = path
    value = Self.value(of: key)
  }

  private static func value(of key: CatalogueKey) -> String {
    switch (key.section, key.name) {
    case ("totem.interface", "linknumber"): return "1"
    case ("logging.logger_subsys", "subsys"): return "QUORUM"
    case ("logging.logging_daemon", "name"): return "other"
    case ("uidgid", _): return "33"
    default:
      let isText = key.type(in: .newest) == .string
      return key.parsedValues(in: .newest).words.first { !$0.isEmpty } ?? (isText ? "text" : "7")
    }
  }
}

extension Document {
  /// A file with one node.
  static let base = Document(
    Array(
      """
      # A comment
      totem {
      \tversion: 2
      }

      nodelist {
      \tnode {
      \t\tname: uno
      \t\tnodeid: 1
      \t\tring0_addr: 10.0.0.1
      \t}
      }

      """.utf8), release: .newest)
}
