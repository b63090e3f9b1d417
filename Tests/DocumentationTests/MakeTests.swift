import TestSupport
import Testing

/// The targets of the Makefile, apart from building.
struct MakeTests {
  let folder: CommandFolder

  init() throws { folder = try CommandFolder() }

  private func make(_ arguments: String...) throws -> CommandResult {
    try CommandProcess.run(
      ["make", "--no-print-directory", "-C", Repository.root, "DESTDIR=\(folder.path)"] + arguments)
  }

  private func files() throws -> [String] {
    try CommandProcess.run(["find", folder.path, "-type", "f", "-printf", "%m %P\n"]).lines.sorted()
  }

  @Test func `the program and its manual are installed and removed`() throws {
    // Beside this link there is no shared library; `SharedLibraryTests` installs that.
    let build = try CommandFolder()
    let program = build["corosync-edit"]
    _ = try CommandProcess.run([
      "ln", "-s", CommandProcess.path(ofProduct: "corosync-edit"), program,
    ])
    let installed = try withExtendedLifetime(build) {
      try make("install", "PREFIX=/usr", "PROGRAM=\(program)")
    }
    #expect(installed.status == 0, "\(installed)")
    let manual = ManPage.all.map { "usr/share/man/man8/\($0.file)" }
    let unit = "usr/lib/systemd/system/corosync-edit-guard.service"
    let completions = [
      "bash-completion/completions/corosync-edit", "fish/vendor_completions.d/corosync-edit.fish",
      "zsh/vendor-completions/_corosync-edit",
    ].map { "usr/share/\($0)" }
    #expect(
      try files() == ([unit] + manual + completions).map { "644 \($0)" }.sorted()
        + ["755 usr/bin/corosync-edit"])
    for completion in completions {
      #expect(try CommandFile.text(folder[completion]).contains("corosync-edit"), "\(completion)")
    }
    #expect(
      try CommandFile.text(folder[unit]).contains("ExecStart=/usr/bin/corosync-edit guard\n"))
    let version = try CommandProcess.run([folder["usr/sbin/corosync-edit"], "--version"])
    #expect(version.status == 0, "\(version)")
    let removed = try make("uninstall", "PREFIX=/usr")
    #expect(removed.status == 0, "\(removed)")
    #expect(try files() == [])
  }

  /// Building takes minutes, so this test only checks the plan of make.
  @Test func `without a program it is built for release, and needs no Swift`() throws {
    let plan = try make("install", "--dry-run")
    #expect(plan.status == 0, "\(plan)")
    let build = "swift build -c release --static-swift-stdlib "
    let place = try #require(plan.lines.firstIndex { $0.hasPrefix(build) }, "\(plan)")
    let copy =
      "install -D -m 0755 \".build/release/corosync-edit\" "
      + "\"\(folder.path)/usr/local/bin/corosync-edit\""
    #expect(plan.lines[place...].contains(copy), "\(plan)")
  }

  /// Returns the packages that a target asks for on a machine that has none; nothing is installed.
  private func packages(of target: String) throws -> Set<Substring> {
    let plan = try make("--dry-run", target)
    let installation = try #require(plan.lines.first { $0.contains("Tests/Lab/install") })
    // Told that every package is there, the script ends after it has asked for each.
    let query = "#!/bin/sh\nfor last; do :; done\necho \"$last\" >>\(folder[target])\necho ii\n"
    try folder.write("dpkg-query", query, mode: 0o755)
    let result = try CommandProcess.run(
      ["env", "--chdir", Repository.root, "sh", "-c", installation],
      environment: ["PATH": "\(folder.path):/usr/bin:/bin", "ON_A_NODE": "yes"])
    try #require(result.status == 0, "\(result)")
    return Set(try CommandFile.text(folder[target]).split(separator: "\n"))
  }

  @Test(arguments: ["demo", "quick", "simulate", "search-flaws", "picture", "bench"])
  func `only the whole tests install Pacemaker, editors and shells`(target: String) throws {
    let large: Set<Substring> = ["pacemaker", "neovim", "fish", "ansible-core", "rpm"]
    let own = try packages(of: target)
    #expect(own.contains("libcmap-dev") && own.isDisjoint(with: large), "\(own)")
    #expect(try packages(of: "test").isSuperset(of: large))
  }

  @Test func `the program of an earlier build in sbin becomes a link`() throws {
    try folder.makeFolder("sbin")
    try folder.write("sbin/corosync-edit", "earlier", mode: 0o755)
    #expect(try make("install", "PREFIX=", "PROGRAM=/bin/true").status == 0)
    let link = try CommandProcess.run(["readlink", folder["sbin/corosync-edit"]])
    #expect(link.lines == ["../bin/corosync-edit"])
    #expect(try make("uninstall", "PREFIX=").status == 0)
    #expect(try CommandFile.names(in: folder["sbin"]) == [])
  }

  @Test func `the program survives where sbin is a link to bin`() throws {
    try folder.makeFolder("bin")
    _ = try CommandProcess.run(["ln", "-s", "bin", folder["sbin"]])
    #expect(try make("install", "PREFIX=", "PROGRAM=/bin/true").status == 0)
    #expect(try files().contains("755 bin/corosync-edit"))
  }
}
