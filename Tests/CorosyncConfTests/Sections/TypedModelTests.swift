import CorosyncConf
import Foundation
import Testing

/// The tree and the typed model contain all values of a file.
@Suite struct TypedModelTests {
  /// A file with every key.
  private static func everything() throws -> Document {
    var document = Document.base
    for sample in SampleKey.all {
      document = try SetKey(sample.path, to: sample.value).apply(to: document)
    }
    return document
  }

  @Test func everyValueIsInTheTree() throws {
    let configuration = Configuration(try Self.everything())
    var count = 0
    var open = [ConfigurationTree(configuration.projection, showsSecrets: true)]
    while let tree = open.popLast() {
      switch tree {
      case .section(let members): open += members.map(\.tree)
      case .list(let elements): open += elements
      case .value, .secret: count += 1
      }
    }
    // The number of the only link is a member too.
    #expect(count == configuration.projection.entries.count + 1)
  }

  @Test func membersHaveTheOrderOfTheDaemonsNumbers() {
    let text =
      "totem {\ninterface {\nmember {\nmemberaddr: a\n}\nmember {\nmemberaddr: b\n}\n}\n}\n"
    let configuration = Configuration(Document(Array(text.utf8)))
    #expect(configuration.interfaces[.lowest]?.members.map(\.value) == ["b", "a"])
  }

  @Test func subsystemsAreTakenTogetherAndDaemonsNamedCorosyncAreNone() throws {
    let text = """
      logging {
      logger_subsys {
      subsys: A.B
      debug: on
      }
      logging_daemon {
      name: corosync
      subsys: C
      debug: off
      }
      logging_daemon {
      name: corosync
      debug: trace
      }
      logging_daemon {
      name: other
      subsys: D
      logfile: /x
      }
      logger_subsys {
      subsys: A.B
      to_syslog: no
      }
      }

      """
    let document = Document(Array(text.utf8), release: .debian12)
    let logging = Configuration(document).logging
    #expect(logging.subsystems.map(\.name) == ["A.B", "C"])
    #expect(logging.subsystems.map(\.settings.debug?.value) == ["on", "off"])
    #expect(logging.subsystems.first?.settings.toSyslog?.value == "no")
    #expect(logging.settings.debug?.value == "trace")
    #expect(logging.daemons.map(\.name) == ["other"])
    #expect(logging.daemons.first?.subsystem == "D")
    #expect(logging.daemons.first?.settings.logFile?.value == "/x")
    #expect(
      try json(document, "logging")
        == #"{"debug":"trace","logger_subsys":[{"debug":"on","subsys":"A.B","to_syslog":"no"},"#
        + #"{"debug":"off","subsys":"C"}],"logging_daemon":[{"logfile":"/x","name":"other","#
        + #""subsys":"D"}]}"#)
  }

  @Test func usersAndGroupsStandOnce() throws {
    let text = "uidgid {\nuid: 7\ngid: 5\n}\nuidgid {\nuid: 3\nuid: 7\nuid: nobody\n}\n"
    #expect(try json(Document(Array(text.utf8)), "uidgid") == #"{"gid":[5],"uid":[3,7]}"#)
  }

  private func json(_ document: Document, _ section: String) throws -> String {
    guard case .section(let members) = ConfigurationTree(Projection(document)) else { return "" }
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    let tree = members.first { $0.name == section }?.tree
    return String(decoding: try encoder.encode(tree), as: UTF8.self)
  }
}
