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

    let guides = try CommandFile.names(in: folder["Documentation"]).filter { $0.hasSuffix(".md") }
    try #require(guides.contains("recovery.md"))
    let pages = [("", "README.md"), ("", "SECURITY.md")] + guides.map { ("Documentation/", $0) }
    for (directory, name) in pages {
      let text = try CommandFile.text(folder[directory + name])
      for match in text.matches(of: /\]\(([^)#:]+)(?:#[^)]*)?\)/) {
        #expect(access(folder[directory + match.1], F_OK) == 0, "\(name): \(match.1)")
      }
    }
  }
}
