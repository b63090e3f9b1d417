import Glibc
import TestSupport
import Testing

/// The pages as the packages install them, without the rest of the source tree.
struct InstalledPageTests {
  @Test func `links lead to installed files`() throws {
    let folder = try CommandFolder()
    let copied = try CommandProcess.run([Repository.path("Packaging/pages"), folder.path])
    try #require(copied.status == 0, "\(copied)")
    // Each package adds this file by itself.
    try folder.write("CHANGELOG.md", "")

    let pages = Page.all.filter { $0.file != "CONTRIBUTING.md" }
    try #require(pages.contains { $0.file == "Documentation/reference/keys.md" })
    for page in pages {
      let text = try CommandFile.text(folder[page.file])
      for match in text.matches(of: /\]\(([^)#:]+)(?:#[^)]*)?\)/) {
        #expect(access(folder[page.folder + match.1], F_OK) == 0, "\(page): \(match.1)")
      }
    }
  }
}
