import Glibc
import TestSupport
import Testing

/// The commands, links and names on the pages.
struct PageTests {
  /// The commands in blocks `sh` succeed on copies of the example file.
  @Test(arguments: Page.all.filter { !$0.blocks("sh").isEmpty })
  func `commands succeed`(_ page: Page) throws {
    for block in page.blocks("sh") {
      let run = try TrialFolder().run(block.lines.joined(separator: "\n"))
      #expect(run.status == 0, "\(page):\(block.range.lowerBound): \(run)")
    }
  }

  /// Blocks `sh cluster` need a node of a running cluster, and `console cluster` were typed on one.
  @Test(.slow, arguments: Page.all)
  func `commands for a cluster are understood`(_ page: Page) throws {
    let typed = page.blocks("console cluster").flatMap(\.lines).filter { $0.hasPrefix("# ") }
      .map { $0.dropFirst(2) }
    let lines = page.blocks("sh cluster").flatMap(\.lines) + typed
    let run = try TrialFolder().runWithoutCluster(lines.joined(separator: "\n"))
    #expect(run.status == 0, "\(run.errors)")
  }

  @Test(arguments: ManPage.all)
  func `examples of the manual are understood`(_ page: ManPage) throws {
    let run = try TrialFolder().runWithoutCluster(page.commandLines.joined(separator: "\n"))
    #expect(run.status == 0, "\(run.errors)")
  }

  /// With COROSYNC_EDIT_REWRITE=1 the test writes the new output into the page.
  @Test(arguments: Page.all.filter { !$0.blocks("console").isEmpty })
  func `commands print what the page shows`(_ page: Page) throws {
    try GoldenFile(path: Repository.path(page.file), variable: "COROSYNC_EDIT_REWRITE")
      .expect(Transcript(of: page).text)
  }

  /// All other blocks must contain no command line of the program, because no test runs them.
  @Test(arguments: Page.all)
  func `no command line is left out`(_ page: Page) {
    let known = ["sh", "sh cluster", "console", "console cluster"]
    for block in page.blocks where !known.contains(block.kind) {
      let commands = block.lines.filter { line in
        ["", "# ", "$ "].contains { line.hasPrefix("\($0)corosync-edit ") }
          && !line.hasPrefix("corosync-edit  ")
      }
      #expect(commands == [], "line \(block.range.lowerBound)")
    }
  }

  @Test(arguments: Page.all)
  func `links lead somewhere`(_ page: Page) throws {
    for link in page.links {
      if link.hasPrefix("http") {
        #expect(link.wholeMatch(of: /https:\/\/[a-z0-9.-]+\.[a-z]+(\/[^ ]*)?/) != nil, "\(link)")
        continue
      }
      let parts = link.split(separator: "#", omittingEmptySubsequences: false)
      let file = parts[0].isEmpty ? page.file : page.folder + parts[0]
      #expect(access(Repository.path(file), F_OK) == 0, "\(link)")
      if let anchor = parts.dropFirst().first {
        #expect(try Page(file).anchors.contains(String(anchor)), "\(link)")
      }
    }
  }

  @Test func `the README leads to the index, and the index to every page`() throws {
    let index = try Page("Documentation/README.md")
    #expect(try Page("README.md").links.contains(index.file))
    let listed = index.links.map { $0.hasPrefix("../") ? $0.dropFirst(3) : "Documentation/\($0)" }
    for page in Page.all where ![index.file, "README.md"].contains(page.file) {
      #expect(listed.contains(page.file[...]), "\(page)")
    }
  }
}
