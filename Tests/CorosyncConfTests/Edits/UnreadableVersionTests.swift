import CorosyncConf
import Testing

/// Changes of a file whose `config_version` corosync can't read.
struct UnreadableVersionTests {
  private static let text = "totem {\n  version: 2\n  config_version: 3 # for the new node\n}\n"

  private var document = Document(text)

  @Test mutating func `a change is refused, and the error names the line`() throws {
    let operations: [any EditOperation] = [
      SetKey("totem.token", to: "5000"), UnsetKey(.configVersion),
    ]
    for operation in operations {
      let checked = CheckedChange([operation], forced: [], keepsVersion: false)
      let errors = [
        #expect(throws: EditError.self) { try document.change(operation) },
        #expect(throws: EditError.self) { _ = try checked.attempt(on: document) },
      ]
      for error in errors {
        #expect(error?.description.hasPrefix("config_version in line 3 is not a number") == true)
      }
    }
    #expect(document.text == Self.text)
  }

  @Test mutating func `the change may correct the line`() throws {
    try document.change(SetKey("totem.token", to: "5000"), SetKey(.configVersion, to: "4"))
    #expect(document["totem.config_version"] == "4")
  }

  @Test func `the caller may keep the version`() throws {
    let attempt = try document.attempt([SetKey("totem.token", to: "5000")], keepingVersion: true)
    guard case .changed(let changed) = attempt else {
      Issue.record("the change was not made")
      return
    }
    #expect(changed["totem.config_version"] == "3 # for the new node")
  }
}
