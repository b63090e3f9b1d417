import CorosyncConf
import Testing

/// A file that is read and changed through its document alone.
struct DocumentChangeTests {
  private static let text = """
    # The demo cluster
    totem {
      version: 2
      config_version: 7
      token: 3000
    }
    nodelist {
      node {
        name: uno
        nodeid: 1
      }
      node {
        name: dos
        nodeid: 2
      }
    }

    """

  private var document = Document(text)

  @Test func `a path that names one value gives this value`() {
    #expect(document.text == Self.text)
    #expect(document["totem.token"] == "3000")
    #expect(document["nodelist.node[nodeid=2].name"] == "dos")
    #expect(document["nodelist.node.name"] == nil)
    #expect(document["totem.join"] == nil)
    #expect(document["totem"] == nil)
  }

  @Test mutating func `a change raises the version once`() throws {
    #expect(
      try document.change(
        SetKey("totem.token", to: "5000"), SetKey("nodelist.node[1].name", to: "due")))
    let expected = Self.text.replacing("3000", with: "5000").replacing("n: 7", with: "n: 8")
      .replacing("dos", with: "due")
    #expect(document.text == expected)
  }

  @Test mutating func `a file that stays the same keeps its version`() throws {
    #expect(try !document.change(SetKey("totem.token", to: "3000")))
    #expect(try !document.change(SetKey("totem.join", to: "60"), UnsetKey("totem.join")))
    #expect(try !document.change([]))
    #expect(document.text == Self.text)
  }

  @Test(arguments: [(9, "9"), (8, "8"), (7, "7"), (3, "8")] as [(UInt64, String)])
  mutating func `the version never falls`(_ version: UInt64, _ result: String) throws {
    #expect(try document.change(SetConfigVersion(version)) == (version != 7))
    #expect(document["totem.config_version"] == result)
  }

  @Test mutating func `a change that fails leaves the document as it was`() {
    #expect(throws: EditError.noSuchKey("totem.join")) {
      try document.change(SetKey("totem.token", to: "5000"), UnsetKey("totem.join"))
    }
    #expect(document.text == Self.text)
  }

  @Test(
    arguments: [
      ("totem.token", "abc", "\"abc\""), ("totem.tokne", "5000", "use \"token\""),
      ("nodelist.node[name=dos].nodeid", "1", "node id 1"),
    ] as [(ConfigurationPath, String, String)])
  func `a new mistake is refused`(_ path: ConfigurationPath, _ value: String, _ words: String) {
    var document = Document(SmallCluster.file().replacing("due", with: "dos"))
    let before = document.text
    let error = #expect(throws: EditError.self) { try document.change(SetKey(path, to: value)) }
    #expect(error?.description.contains(words) == true, "\(error?.description ?? "")")
    #expect(document.text == before)
  }

  @Test func `a mistake that the file already has is no reason to refuse`() throws {
    var document = Document(Self.text.replacing("token: 3000", with: "tokne: 1\n  join: abc"))
    #expect(try document.change(SetKey("totem.token", to: "5000")))
  }

  @Test func `a mistyped network is an error`() {
    let error = #expect(throws: EditError.self) { try IPNetwork(parsing: "typo") }
    #expect(error?.description == "\"typo\" is not a network such as 10.20.20.0/24")
    #expect(throws: EditError.self) {
      try LinkAddresses(network: IPNetwork("typo")).addresses(in: Configuration(document))
    }
  }

  @Test func `a value that corosync would ignore is refused`() {
    var document = Document("\(Self.text)totem.token: 4000\n")
    #expect(throws: EditError.self) { try document.change(SetKey("totem.token", to: "5000")) }
    #expect(document["totem.token"] == "3000")
  }

  @Test(
    arguments: ["", "totem..token", "totem.", "nodelist.node[name=uno", "nodelist.node[x].name"]
      as [ConfigurationPath])
  mutating func `a literal that is no path names nothing`(_ path: ConfigurationPath) {
    #expect(document[path] == nil)
    #expect(throws: EditError.noSuchKey(path)) { try document.change(UnsetKey(path)) }
    let error = #expect(throws: EditError.self) { try document.change(SetKey(path, to: "1")) }
    #expect(error?.description.hasPrefix("\"\(path)\" is not a valid name: ") == true)
    #expect(document.text == Self.text)
  }
}
