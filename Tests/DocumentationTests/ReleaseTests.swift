import TestSupport
import Testing

/// "make release" and "make publish" in a copy of the repository, with stand-ins that upload nothing.
@Suite(.slow) struct ReleaseTests {
  private let folder: CommandFolder

  init() throws {
    folder = try CommandFolder()
    try folder.write(".gitconfig", "[user]\nname = a\nemail = a@example.org\n")
    try require(
      """
      mkdir repository bin && cd \(Repository.root)
      cp -r --parents Makefile Packaging Documentation Examples/ci README.md .gitignore \
        Sources/corosync-edit/CorosyncEditCommand.swift "$HOME/repository"
      cd "$HOME/repository"
      printf '# Changelog\\n\\n## 0.1.0 (unreleased)\\n\\n- New.\\n\\n## 0.0.1\\n- Old.\\n' >CHANGELOG.md
      # If this repository has been released, its pages name its own addresses.
      name=$(sed 's#https://github.com/##' Packaging/repository)
      [ -z "$name" ] || sed -i -e "s#$(cat Packaging/image-name)#REGISTRY/IMAGE#g" \
        -e "s#$name#Some-One/corosync-edit#g" README.md Documentation/*.md Examples/ci/*
      echo example.org/tool >Packaging/image-name
      echo https://github.com/Some-One/corosync-edit >Packaging/repository
      git init -q && git add . && git commit -qm first
      """, in: ".")
    for (tool, script) in Self.standIns {
      try folder.write("bin/\(tool)", "#!/bin/bash\nset -e\n\(script)\n", mode: 0o755)
    }
  }

  /// Each keeps its uploads in the home directory; a file `outage` there makes all but GitHub fail.
  private static let standIns = [
    "gh": """
    [ "$2" != view ] || exec cat ~/is-draft
    # A new draft is not found until ~/lag has no line left.
    if [ "$2" != create ] && [ -s ~/lag ]; then
      sed -i 1d ~/lag; echo release not found >&2; exit 1
    fi
    echo gh $* >>~/calls
    case $2 in
      upload) mkdir -p ~/github; cp "${@:5}" ~/github ;;
      edit) echo false >~/is-draft ;;
      download) cp ~/github/* "$5" ;;
    esac
    """,
    "docker": """
    [ ! -e ~/outage ]
    [ "$1" != manifest ] || exec grep -q "create --tag $3 " ~/calls
    echo docker $* >>~/calls
    """,
    "sleep": "",
    "pipx": #"[ ! -e ~/outage ]; mkdir -p ~/pypi; cp "${@:6}" ~/pypi"#,
    "pip": #"cp ~/pypi/*34_x86_64.whl "$3""#,
  ]

  private static let publish = "make publish VERSION=9.8.7 PACKAGES=../dist"

  private func build(_ machine: String, _ debianName: String) throws {
    try require(
      """
      mkdir -p dist; cd dist; machine=\(machine)
      touch corosync-edit-9.8.7-{1.$machine.rpm,$machine-static.tar.gz,$machine-image.tar.gz}
      touch corosync_edit-9.8.7-py3-none-manylinux_2_{34,17_$machine.musllinux_1_1}_$machine.whl
      touch corosync-edit_9.8.7-1_\(debianName).deb
      """, in: ".")
  }

  private func shell(_ script: String, in place: String = "repository") throws -> CommandResult {
    try CommandProcess.run(
      ["bash", "-ec", "cd \(folder[place])\n\(script)"],
      environment: ["HOME": folder.path, "PATH": "\(folder["bin"]):/usr/bin:/bin"])
  }

  @discardableResult
  private func require(_ script: String, in place: String = "repository") throws -> [String] {
    let result = try shell(script, in: place)
    try #require(result.status == 0, "\(result)")
    return result.lines
  }

  private func errors(of script: String) throws -> String {
    let result = try shell(script)
    #expect(result.status != 0, "\(result)")
    return result.errors
  }

  @Test func `a release is prepared up to its tag`() throws {
    for version in ["", "9.8", "9.8.7-1", "09.8.7", "v9.8.7"] {
      #expect(try errors(of: "make release VERSION=\(version)").contains("is no version"))
    }
    #expect(try errors(of: "touch new; make release VERSION=9.8.7").contains("not committed"))

    try require("rm new; make release VERSION=9.8.7")
    #expect(try require("git status --porcelain") == [])
    #expect(try require("Packaging/get_program.py --version") == ["9.8.7"])
    let heading = try require("grep '^## ' CHANGELOG.md").first ?? ""
    #expect(heading.wholeMatch(of: /## 9\.8\.7 \(\d{4}-\d\d-\d\d\)/) != nil)
    let examples = try require("cat Examples/ci/*").joined(separator: "\n")
    for text in ["One/corosync-edit@9.8.7", "REGISTRY/IMAGE:9.8.7", "edit\n    rev: 9.8.7"] {
      #expect(examples.contains(text))
    }
    let placeholders = "(/path/to|[.][.]|actions)/corosync-edit|no release to download"
    try require("! grep -E '\(placeholders)' -r README.md Documentation Examples")
    try require("! grep -r 'Until the first release' Documentation")
    try require("! git show | grep -E '^[+].*(pipx|arm64|example.org/tool)'")
    try require("grep -q '^To build the package' README.md")

    #expect(try errors(of: "git tag 9.8.7; make release VERSION=9.8.7").contains("is released"))
    #expect(try errors(of: "make release VERSION=9.9.0").contains("no \"(unreleased)\" one"))
  }

  @Test func `the placeholder is no address`() throws {
    try require("echo REGISTRY/IMAGE >Packaging/image-name; git commit -qam none")
    #expect(try errors(of: "make publish-image VERSION=9.8.7").contains("Packaging/image-name"))
    try require(": >Packaging/repository; git commit -qam none")
    for target in ["release", "publish"] {
      #expect(
        try errors(of: "make \(target) VERSION=9.8.7 PACKAGES=.").contains("Packaging/repository"))
    }
  }

  @Test(arguments: [
    ("https://name:secret@github.com/Some-One/corosync-edit.git", true),
    ("git@github.com:Some-One/corosync-edit.git", true),
    ("ssh://git@github.com:22/Some-One/corosync-edit/", true),
    ("https://secret@github.com.example.org/Some-One/corosync-edit", false),
  ])
  func `the repository is the origin, without credentials`(url: String, isGitHub: Bool) throws {
    try require(
      """
      : >Packaging/repository; echo REGISTRY/IMAGE >Packaging/image-name
      git commit -qam none; git remote add origin \(url)
      """)
    let result = try shell("make release VERSION=9.8.7")
    #expect((result.status == 0) == isGitHub, "\(result)")
    #expect(!(result.output + result.errors).contains("secret"))
    let expected = isGitHub ? ["https://github.com/Some-One/corosync-edit"] : []
    #expect(try require("git status --porcelain; cat Packaging/repository") == expected)
  }

  @Test func `a release needs all packages for x86-64, and becomes visible last`() throws {
    try build("aarch64", "arm64")
    #expect(try errors(of: Self.publish).contains("was not prepared"))
    try require("make release VERSION=9.8.7")
    #expect(try errors(of: Self.publish).contains("no corosync-edit_9.8.7-1_amd64.deb"))
    try build("x86_64", "amd64")
    #expect(try errors(of: "echo HTTP 502 >~/is-draft; \(Self.publish)").contains("did not say"))
    #expect(try errors(of: "make publish-pypi VERSION=9.8.7").contains("is not published"))
    #expect(try !folder.names().contains("calls"))

    try require("echo release not found >~/is-draft; \(Self.publish)")
    #expect(try require("sha256sum --check SHA256SUMS", in: "github").count == 12)
    let calls = try require("cat ~/calls")
    #expect(calls.first?.contains(/^gh release create 9.8.7 --draft .* --notes - New.$/) == true)
    #expect(calls.last == "gh release edit 9.8.7 --draft=false")

    #expect(try errors(of: Self.publish).contains("must not change"))
    #expect(try require("cat ~/calls") == calls)
  }

  @Test func `a new draft is waited for, but not for ever`() throws {
    try build("x86_64", "amd64")
    try require("make release VERSION=9.8.7; echo release not found >~/is-draft")
    #expect(try errors(of: "seq 100 >~/lag; \(Self.publish)").contains("run the job again"))
    #expect(try require("cat ~/is-draft") == ["release not found"])

    try require("seq 3 >~/lag; rm ~/calls; \(Self.publish)")
    let calls = try require("cut -d ' ' -f 3 ~/calls")
    #expect(calls == ["create", "upload", "edit"])
  }

  @Test func `a release is published although arm64, the registry and PyPI fail`() throws {
    try build("x86_64", "amd64")
    try require("touch ~/outage ../dist/corosync-edit_9.8.7-1_arm64.deb")
    try require("make release VERSION=9.8.7; echo release not found >~/is-draft; \(Self.publish)")
    for upload in ["image", "pypi"] { try require("! make publish-\(upload) VERSION=9.8.7") }
    #expect(try require("cat ~/is-draft") == ["false"])
    #expect(try require("sha256sum --check SHA256SUMS", in: "github").count == 6)

    for upload in ["arm64", "image", "pypi"] {
      #expect(try errors(of: "make announce UPLOAD=\(upload)").contains("pages are unchanged"))
    }
    #expect(try require("git status --porcelain; git log -1 --format=%s") == ["Release 9.8.7"])
  }

  @Test func `the pages name an upload after it has arrived`() throws {
    try build("x86_64", "amd64")
    try build("aarch64", "arm64")
    try require("make release VERSION=9.8.7; echo release not found >~/is-draft; \(Self.publish)")
    try require("mkdir ~/pypi; echo stranger >~/pypi/$(basename ~/dist/*34_x86_64.whl)")
    #expect(try errors(of: "make announce UPLOAD=pypi").contains("is not that of the release"))

    try require("make publish-image publish-pypi VERSION=9.8.7")
    #expect(try require("ls ~/pypi").count == 4)
    #expect(try require("cat ~/calls").contains("docker push example.org/tool:9.8.7-aarch64"))
    for upload in ["arm64", "image", "pypi", "pypi"] {
      try require("make announce UPLOAD=\(upload)")
    }
    #expect(try require("grep -E 'pipx run corosync-edit|x86-64 and arm64' README.md").count == 2)
    try require("grep -q example.org/tool:9.8.7 Examples/ci/gitlab-ci.yml")
    try require(
      "! grep -rE 'REGISTRY/|No image is published|not reserved on' Documentation Examples")
    #expect(try require("git status --porcelain") == [])
  }
}
