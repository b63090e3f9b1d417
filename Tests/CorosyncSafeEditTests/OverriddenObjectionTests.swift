import CorosyncSafeEdit
import Testing

struct OverriddenObjectionTests {
  @Test func `only an objection with a name can be overridden`() {
    #expect(Objection(name: "a", message: "no").isOverridden(by: ["b", "a"]))
    #expect(!Objection(name: "a", message: "no").isOverridden(by: ["b"]))
    #expect(!Objection(message: "no").isOverridden(by: [""]))
  }
}
