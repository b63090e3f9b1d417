import CorosyncSafeEdit
import FoundationEssentials
import Testing

struct OverriddenObjectionTests {
  @Test func `only a forcible objection can be overridden`() {
    #expect(Objection(id: "a", message: "no", isForcible: true).isOverridden(by: ["b", "a"]))
    #expect(!Objection(id: "a", message: "no", isForcible: true).isOverridden(by: ["b"]))
    #expect(!Objection(id: "a", message: "no").isOverridden(by: ["a"]))
  }

  @Test func `an objection travels between nodes without a node`() throws {
    let line = #"{"advice":"wait","id":"a","isForcible":true,"message":"no"}"#
    let objection = try JSONDecoder().decode(Objection.self, from: Data(line.utf8))
    #expect(objection == Objection(id: "a", message: "no", advice: "wait", isForcible: true))
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    #expect(try encoder.encode(objection) == Data(line.utf8))
  }
}
