import TestSupport
import Testing

/// The names in the README and on the page about the libraries exist.
struct ReadmeTests {
  private let libraries: Page

  init() throws { libraries = try Page("Documentation/libraries.md") }

  @Test(arguments: Page.all)
  func `make targets exist`(_ page: Page) throws {
    let makefile = try Repository.lines("Makefile")
    for line in page.blocks.flatMap(\.lines) where line.hasPrefix("make ") {
      let target = line.split(separator: " ")[1]
      #expect(makefile.contains { $0.hasPrefix("\(target):") }, "make \(target)")
    }
  }

  @Test func `the package is built as in the release workflow`() throws {
    let workflow = try Repository.lines(".github/workflows/release.yml")
    let job = workflow.drop { $0 != "  build:" }.prefix { !$0.isEmpty }
    let images = job.compactMap { $0.firstMatch(of: /container: (.+)/)?.1 }
    let image = try #require(images.first)
    let steps = job.compactMap { $0.firstMatch(of: /- run: (.+)/)?.1 }
    let script = steps.map { "  " + $0.replacing("make dist", with: "make deb") }
    #expect(
      try Repository.text("Documentation/install.md").contains(
        "/\(image) sh -ec '\n\(script.joined(separator: "\n"))'\n"))
  }

  /// Whoever registers such a name would get code run on cluster nodes.
  @Test(.enabled(if: try Repository.text("Packaging/repository").isEmpty, "the names are ours"))
  func `nothing is installed by a name that is not ours`() throws {
    let patterns = [
      "(pipx?|uv tool) (run|install) corosync.edit", #"dependencies: \[corosync.edit"#,
      "(github.com/|uses: )[[:alnum:]-]+/corosync-edit",
    ]
    let places = [
      "README.md", "CHANGELOG.md", "Documentation", "Examples", "Packaging/ansible", "Sources",
    ]
    let found = try CommandProcess.run(
      ["grep", "-rnE", patterns.joined(separator: "|")] + places.map(Repository.path))
    #expect(found.status == 1, "\(found)")
  }

  @Test func `the program shown is one of the examples`() throws {
    let example = try Repository.text("Examples/read-token/ReadToken.swift")
    let programs = libraries.blocks("swift").map { $0.lines.joined(separator: "\n") + "\n" }
    #expect(programs.contains(example))
  }

  @Test func `modules are those of the package`() throws {
    let manifest = try Repository.text("Package.swift")
    let modules = libraries.lines.filter { $0.hasPrefix("| `Corosync") }.compactMap {
      $0.split(separator: "`").dropFirst().first
    }
    #expect(!modules.isEmpty)
    for module in modules { #expect(manifest.contains("name: \"\(module)\""), "\(module)") }
  }

  @Test func `the first version in the changelog is the program's`() throws {
    let version = try Repository.run(["--version"]).output
    let headings = try Repository.lines("CHANGELOG.md").filter { $0.hasPrefix("## ") }
    let first = try #require(headings.first)
    #expect(first.split(separator: " ").dropFirst().first == version.split(separator: "\n").first)
  }
}
