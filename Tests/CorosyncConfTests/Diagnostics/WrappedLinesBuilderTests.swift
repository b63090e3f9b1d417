import CorosyncConf
import Testing

struct WrappedLinesBuilderTests {
  @Test(arguments: [
    ("", [""]), ("one two", ["one two"]), ("one four", ["one", "  four"]),
    ("seventeen a b", ["seventeen", "  a b"]),
  ])
  func `lines are filled up to the width`(_ text: String, _ lines: [String]) {
    #expect(text.wrapped(7) == lines)
  }

  @Test func `a line can end early`() {
    var wrap = WrappedLinesBuilder(width: 80, start: "> ")
    wrap.add("one", indentation: "")
    wrap.beginLine(indentation: " ")
    wrap.add("two", indentation: "")
    #expect(wrap.lines == ["> one", " two"])
  }
}
