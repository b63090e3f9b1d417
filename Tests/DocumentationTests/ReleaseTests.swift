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
    for tool in ["gh", "docker", "pipx"] {
      try folder.write(
        "bin/\(tool)",
        "#!/bin/sh\n[ \"$2\" != view ] || exec cat ~/is-draft\necho \(tool) $* >>~/calls\n",
        mode: 0o755)
    }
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
    for text in ["One/corosync-edit@9.8.7", "example.org/tool:9.8.7", "edit\n    rev: 9.8.7"] {
      #expect(examples.contains(text))
    }
    let placeholders = "(/path/to|[.][.]|actions)/corosync-edit|REGISTRY/|no release to download"
    try require("! grep -E '\(placeholders)' -r README.md Documentation Examples")
    try require("! grep -r 'Until the first release' Documentation")
    try require("grep -q 'pipx run corosync-edit lint' README.md")
    try require("grep -q '^To build the package' README.md")

    #expect(try errors(of: "git tag 9.8.7; make release VERSION=9.8.7").contains("is released"))
    #expect(try errors(of: "make release VERSION=9.9.0").contains("no \"(unreleased)\" one"))
  }

  @Test func `the placeholder is no address`() throws {
    try require("echo REGISTRY/IMAGE >Packaging/image-name; git commit -qam none")
    #expect(try errors(of: "make release VERSION=9.8.7").contains("Packaging/image-name"))
    try require(": >Packaging/repository; git commit -qam none")
    for target in ["release", "publish"] {
      #expect(
        try errors(of: "make \(target) VERSION=9.8.7 PACKAGES=.").contains("Packaging/repository"))
    }
  }

  @Test func `only a complete release is published, and becomes visible last`() throws {
    let publish = "make publish VERSION=9.8.7 PACKAGES=../dist"
    #expect(try errors(of: "mkdir ../dist; \(publish)").contains("was not prepared"))
    try require(
      """
      make release VERSION=9.8.7 && cd ../dist
      for machine in x86_64 aarch64; do
        touch corosync-edit-9.8.7-{1.$machine.rpm,$machine-static.tar.gz,$machine-image.tar.gz}
        touch corosync_edit-9.8.7-py3-none-manylinux_2_{34,17_$machine.musllinux_1_1}_$machine.whl
      done
      touch corosync-edit_9.8.7-1_amd64.deb
      """)
    #expect(try errors(of: publish).contains("no corosync-edit_9.8.7-1_arm64.deb"))
    try require("touch ../dist/corosync-edit_9.8.7-1_arm64.deb")
    #expect(try errors(of: "echo HTTP 502 >~/is-draft; \(publish)").contains("did not say"))
    #expect(try !folder.names().contains("calls"))

    try require("echo release not found >~/is-draft; \(publish)")
    #expect(try require("sha256sum --check SHA256SUMS", in: "dist").count == 12)
    let calls = try require("cat ~/calls")
    #expect(calls.first?.contains(/^gh release create 9.8.7 --draft .* --notes - New.$/) == true)
    #expect(calls.contains { $0.hasPrefix("gh release upload") && $0.hasSuffix(" SHA256SUMS") })
    #expect(calls.contains("docker push example.org/tool:9.8.7-aarch64"))
    #expect(calls.contains { $0.contains("twine upload") && $0.ranges(of: ".whl").count == 4 })
    #expect(calls.last == "gh release edit 9.8.7 --draft=false")

    #expect(try errors(of: "echo false >~/is-draft; \(publish)").contains("must not change"))
    #expect(try require("cat ~/calls") == calls)
  }
}
