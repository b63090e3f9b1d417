import TestSupport
import Testing

enum DebianTools {
  static let need: String = "needs git and debhelper"
  static let areHere: Bool =
    (try? CommandProcess.run(["sh", "-c", "command -v git && command -v dh"]))?.status == 0
}

/// The packages of "make deb" and "make release", made from programs that need no build.
@Suite(.slow, .enabled(if: DebianTools.areHere, "\(DebianTools.need)"))
struct PackageTests {
  private let folder: CommandFolder

  init() throws { folder = try CommandFolder() }

  private func run(_ arguments: String..., in place: String = Repository.root) throws
    -> CommandResult
  {
    try CommandProcess.run(["env", "--chdir", place] + arguments)
  }

  @Test func `a package has the program and all that belongs to it`() throws {
    let program = try folder.write(
      "program", "#!/bin/sh\necho '1.2.3 (commit 0123456)'\n", mode: 0o755)
    let made = try run("make", "deb", "PROGRAM=\(program)", "PACKAGES=\(folder.path)")
    #expect(made.status == 0, "\(made)")
    let name = try #require(try folder.names().first { $0.hasSuffix(".deb") })
    #expect(name.hasPrefix("corosync-edit_1.2.3-1_"))
    let files = try run("dpkg-deb", "--contents", folder[name]).lines.map { line in
      line.split(separator: " ").dropFirst(5).joined(separator: " ")
    }
    let expected = [
      "./lib/systemd/system/corosync-edit-guard.service",
      "./usr/lib/tmpfiles.d/corosync-edit.conf",
      "./usr/sbin/corosync-edit",
      "./usr/share/bash-completion/completions/corosync-edit",
      "./usr/share/doc/corosync-edit/Documentation/tour.md",
      "./usr/share/doc/corosync-edit/Examples/corosync.conf",
      "./usr/share/doc/corosync-edit/copyright",
      "./usr/share/fish/vendor_completions.d/corosync-edit.fish",
      "./usr/share/man/man8/corosync-edit-set.8.gz -> corosync-edit-change.8.gz",
      "./usr/share/man/man8/corosync-edit.8.gz",
      "./usr/share/zsh/vendor-completions/_corosync-edit",
    ]
    #expect(Set(expected).subtracting(files) == [])
  }

  /// A repository with everything that a release needs, and a Swift that "builds" at once.
  private func makeRepository() throws -> (path: String, swift: String) {
    let path = folder["repository"]
    let source = "Sources/corosync-edit/CorosyncEditCommand.swift"
    let script = """
      mkdir "$0" &&
        cp -r --parents Makefile Packaging Documentation Examples Grammar README.md LICENSE \
          CHANGELOG.md Tests/Lab/install .gitignore \(source) "$0" &&
        cd "$0" && git init --quiet && git config user.name Somebody &&
        git config user.email somebody@example.org && git add --all && git commit --quiet -m Start
      """
    let made = try run("sh", "-c", script, path)
    #expect(made.status == 0, "\(made)")
    let swift = """
      #!/bin/sh
      case "$*" in *.build-static*) folder=.build-static ;; *) folder=.build ;; esac
      mkdir -p $folder/release
      version=$(sed -n 's/.*static let release = "\\(.*\\)"/\\1/p' \(source))
      echo "#!/bin/sh\necho '$version (commit $COROSYNC_EDIT_COMMIT)'" >$folder/release/corosync-edit
      chmod +x $folder/release/corosync-edit

      """
    return (path, try folder.write("swift", swift, mode: 0o755))
  }

  @Test func `a release is prepared up to its tag`() throws {
    let (path, swift) = try makeRepository()
    func release(_ version: String) throws -> CommandResult {
      try run("make", "release", "VERSION=\(version)", "SWIFT=\(swift)", in: path)
    }
    for version in ["", "9.8", "9.8.7-1", "09.8.7", "v9.8.7"] {
      #expect(try release(version).errors.contains("\"\(version)\" is no version"))
    }
    try CommandFile.write([], to: "\(path)/new")
    #expect(try release("9.8.7").errors.contains("not committed"))
    try CommandFile.remove("\(path)/new")

    let result = try release("9.8.7")
    #expect(result.status == 0, "\(result)")
    #expect(try run("git", "status", "--porcelain", in: path).output == "")
    let heading = try CommandFile.text("\(path)/CHANGELOG.md").split(separator: "\n").first {
      $0.hasPrefix("## ")
    }
    #expect(try #require(heading).wholeMatch(of: /## 9\.8\.7 \(\d{4}-\d\d-\d\d\)/) != nil)
    let files = "\(path)/.build/corosync-edit-9.8.7"
    let check = try run("sha256sum", "--check", "SHA256SUMS", in: files)
    #expect(check.status == 0 && check.lines.count == 3, "\(check)")
    let packed = try CommandFile.names(in: files).first { $0.hasSuffix("-static.tar.gz") }
    #expect(try run("tar", "--extract", "--file", #require(packed), in: files).status == 0)
    let commit = try run("git", "rev-parse", "--short", "HEAD", in: path).lines
    #expect(try run("\(files)/corosync-edit").lines == ["9.8.7 (commit \(commit[0]))"])

    #expect(try run("git", "tag", "9.8.7", in: path).status == 0)
    #expect(try release("9.8.7").errors.contains("9.8.7 is released"))
    #expect(try release("9.9.0").errors.contains("no \"(unreleased)\" one"))
  }
}
