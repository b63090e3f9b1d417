import CorosyncDrawing
import CorosyncLint
import Testing

/// Programs that import the former modules still compile.
struct FormerNamesTests {
  @Test func `former modules have the types of CorosyncReport`() {
    #expect(String(reflecting: Drawing.self) == "CorosyncReport.Drawing")
    #expect(String(reflecting: Linter.self) == "CorosyncReport.Linter")
  }
}
