import CorosyncStore
import Glibc
import TestSupport
import Testing

/// Compares the manual with the commands and options of the program.
struct ManPageTests {
  private let help: HelpTree

  init() throws { help = try HelpTree.load() }

  @Test func `every subcommand is explained on one page, and no other`() {
    let commands = ManPage.all.flatMap(\.commands).sorted()
    #expect(commands == help.subcommands.map(\.commandName).sorted())
  }

  @Test(arguments: Stage.allCases)
  func `every stage of a change is named`(_ stage: Stage) throws {
    let page = try ManPage("corosync-edit-change.8")
    #expect(page.section("COMMANDS").contains { $0.hasPrefix(".Cm \(stage.rawValue)") })
  }

  @Test func `exit codes are those of the program, of ArgumentParser and of ssh`() throws {
    let source = try Repository.text("Sources/corosync-edit/ExitStatus.swift")
    let codes = source.matches(of: /case \w+ = (\d+)/).map(\.1) + ["255"]
    let items = try ManPage("corosync-edit.8").section("EXIT STATUS").compactMap { line in
      line.wholeMatch(of: /\.It (\d+)/)?.1
    }
    #expect(items == codes)
  }

  /// The mistakes that mandoc finds.
  ///
  /// References to manuals that are not installed come first, and then all others.
  private func mistakes(in page: ManPage) throws -> (references: [String], others: [String]) {
    let path = Repository.path("Documentation/man/\(page.file)")
    let lines = try CommandProcess.run([Self.mandoc, "-Tlint", path]).lines
    let isReference = { (line: String) in line.contains("referenced manual not found") }
    return (lines.filter(isReference), lines.filter { !isReference($0) })
  }

  private static let mandoc = "/usr/bin/mandoc"
  private static let hasMandoc = access(mandoc, X_OK) == 0
  private static let hasManuals = access("/usr/share/man/man5/corosync.conf.5.gz", R_OK) == 0

  @Test(.enabled(if: hasMandoc, "mandoc is not installed"), arguments: ManPage.all)
  func `mandoc finds nothing wrong`(_ page: ManPage) throws {
    #expect(try mistakes(in: page).others == [])
  }

  /// The editors need not be installed, and our own pages are not.
  @Test(
    .enabled(if: hasMandoc && hasManuals, "mandoc or corosync's manuals are not installed"),
    arguments: ManPage.all)
  func `it refers to manuals that there are`(_ page: ManPage) throws {
    let others =
      ["vi.1", "vim.1", "nano.1", "editor.1", "sensible-editor.1"] + ManPage.all.map(\.file)
    let missing = try mistakes(in: page).references.compactMap { line in
      line.firstMatch(of: /Xr (\S+) (\d)/).map { "\($0.1).\($0.2)" }
    }
    #expect(Set(missing).subtracting(others) == [])
  }
}
