import Foundation
import TestSupport
import Testing

/// `corosync-edit show` and `corosync-edit schema`.
@Suite struct ShowCommandTests {
  private let file = """
    totem {
    version: 2
    token: 5000
    key: secret
    }
    nodelist {
    node {
    name: u\u{1B}no
    nodeid: 1
    ring0_addr: 10.0.0.1
    }
    }

    """

  /// The value at a path of names in a JSON object.
  private func value(_ path: String, in json: String) throws -> Any? {
    var value: Any? = try JSONSerialization.jsonObject(with: Data(json.utf8))
    for name in path.split(separator: ".") {
      value = (value as? [String: Any])?[String(name)]
    }
    return value
  }

  @Test func jsonHasTheFileAndWhatIsInEffect() throws {
    let folder = try CommandFolder()
    let path = try folder.write("corosync.conf", file)
    let run = try edit(["show", "--file", path, "--format", "json"])
    for (path, number) in [
      ("totem.token", 5000), ("effective.totem.consensus", 6000),
      ("effective.totem.window_size", 50),
    ] {
      #expect(try value(path, in: run.output) as? Int == number)
    }
    #expect(try value("totem.key", in: run.output) is NSNull)
    #expect(try value("totem.consensus", in: run.output) == nil)
    let nodes = try value("nodelist.node", in: run.output) as? [[String: Any]]
    #expect(nodes?.first?["nodeid"] as? Int == 1)
    #expect(run.status == 0 && run.errors.isEmpty)
  }

  @Test func secretsAreShownOnRequestOnly() throws {
    let folder = try CommandFolder()
    let path = try folder.write("corosync.conf", file)
    for format in ["text", "json"] {
      let hidden = try edit(["show", "--file", path, "--format", format])
      let shown = try edit(["show", "--file", path, "--format", format, "--show-secrets"])
      #expect(!hidden.output.contains("\"secret\"") && !hidden.output.contains("key: secret"))
      #expect(shown.output.contains("\"secret\"") || shown.output.contains("key: secret"))
    }
  }

  @Test func textHasNoControlCharacters() throws {
    let folder = try CommandFolder()
    let run = try edit(["show", "--file", try folder.write("corosync.conf", file)])
    #expect(run.output.contains("    name: u\\x1Bno\n"))
    #expect(!run.output.utf8.contains(0x1B))
  }

  @Test func aFileThatCorosyncRefusesEndsWithStatus1() throws {
    let folder = try CommandFolder()
    let path = try folder.write("corosync.conf", "totem {\nversion: 2\n")
    let run = try edit(["show", "--file", path])
    #expect(run.status == 1 && run.output.contains("version: 2"))
    #expect(run.errors.contains("[section-not-closed]"))
  }

  @Test func theSchemaIsTheFileInTheFolderGrammar() throws {
    let isEqual = try edit(["schema"]).output == Repository.text("Grammar/catalogue.json")
    #expect(isEqual, "the output of \"schema\" is not Grammar/catalogue.json")
  }
}

/// `corosync-edit cmap`.
@Suite struct CmapCommandTests {
  private let file = """
    totem {
    version: 2
    config_version: 3
    key: s\\e\tcret
    }
    nodelist {
    node {
    name: uno
    nodeid: 1
    ring0_addr: 10.0.0.1
    }
    }

    """

  private let keys = """
    nodelist.node.0.name (str) = uno
    nodelist.node.0.nodeid (u32) = 1
    nodelist.node.0.ring0_addr (str) = 10.0.0.1
    totem.config_version (u64) = 3
    totem.key (str) = s\\e\tcret
    totem.version (u32) = 2

    """

  @Test func theKeysOfAFileAreSortedAndAsTheyAre() throws {
    let folder = try CommandFolder()
    let run = try edit(["cmap", folder.write("corosync.conf", file), "--show-secrets"])
    #expect(run.output == keys && run.errors.isEmpty && run.status == 0)
  }

  @Test func theStandardInputIsRead() throws {
    let run = try edit(["cmap", "-", "--show-secrets"], input: file)
    #expect(run.output == keys && run.errors.isEmpty && run.status == 0)
  }

  @Test func jsonHasTypesAndNumbers() throws {
    let run = try edit(
      ["cmap", "-", "--format", "json"], input: "totem {\nversion: 2\ntoken: 5000\n}\n")
    #expect(
      run.output == """
        [
          {
            "key" : "totem.token",
            "type" : "u32",
            "value" : 5000
          },
          {
            "key" : "totem.version",
            "type" : "u32",
            "value" : 2
          }
        ]

        """)
  }

  @Test func theRegularFilesOfUidgidDAreRead() throws {
    let folder = try CommandFolder()
    try folder.makeFolder("uidgid.d")
    try folder.write("uidgid.d/a~", "uidgid {\nuid: 1234\n}\n")
    try folder.write("uidgid.d/b", "uidgid {\ngid: 77\n}\n")
    let run = try edit(["cmap", folder.write("corosync.conf", file), "--show-secrets"])
    let own = "uidgid.config.gid.77 (u8) = 1\nuidgid.config.uid.1234 (u8) = 1\n"
    #expect(run.output == keys + own && run.status == 0)
  }

  @Test func aBrokenFileOfUidgidDIsShownByItsPlace() throws {
    let folder = try CommandFolder()
    try folder.makeFolder("uidgid.d")
    try folder.write("uidgid.d/a", "uidgid {\nuser: x\n}\n")
    let run = try edit(["cmap", folder.write("corosync.conf", file), "--show-secrets"])
    #expect(run.status == 1)
    #expect(run.errors.hasPrefix("\(folder.path)/uidgid.d/a:2:1: error: "))
  }

  @Test func whatCorosyncRefusesIsShownWithTheRest() throws {
    let run = try edit(["cmap", "-"], input: "totem {\nversion: 2\ntoken: x\n}\n")
    #expect(run.status == 1 && run.output == "totem.version (u32) = 2\n")
    #expect(
      run.errors.contains("<stdin>:3:8: error: ") && run.errors.contains("[value-out-of-range]"))
  }

  @Test func theReleaseDecides() throws {
    let text = "totem {\nversion: 2\nip_dscp: ef\n}\n"
    let old = try edit(["cmap", "-", "--corosync", "3.1.7"], input: text)
    let new = try edit(["cmap", "-", "--corosync", "3.1.10"], input: text)
    #expect(old.output.hasPrefix("totem.ip_dscp (str) = ef\n"))
    #expect(new.output.hasPrefix("totem.ip_dscp (u8) = 46\n"))
  }

  @Test func aFileThatIsNotThereEndsWithStatus2() throws {
    let run = try edit(["cmap", "/nonexistent/corosync.conf"])
    #expect(run.status == 2 && run.output.isEmpty && run.errors.contains("/nonexistent"))
  }
}

/// `corosync-edit fmt`.
@Suite struct FmtCommandTests {
  private let rough = "totem{\r\n version:2\r\n}"
  private let smooth = "totem {\r\n\tversion: 2\r\n}\r\n"

  @Test func filesAreLaidOutInPlace() throws {
    let folder = try CommandFolder()
    let path = try folder.write("corosync.conf", rough)
    let run = try edit(["fmt", path])
    #expect(try CommandFile.text(folder["corosync.conf"]) == smooth)
    #expect(run.status == 0 && run.output.isEmpty && run.errors == "formatted \(path)\n")
    #expect(try folder.names() == ["corosync.conf"])
    #expect(try edit(["fmt", path]).errors.isEmpty)
  }

  @Test func theStandardInputIsPrinted() throws {
    let run = try edit(["fmt", "-", "--indent", "2"], input: rough)
    #expect(run.output == "totem {\r\n  version: 2\r\n}\r\n" && run.status == 0)
    #expect(try edit(["fmt", "-"], input: smooth).output == smooth)
  }

  @Test func checkNamesFilesAndWritesNothing() throws {
    let folder = try CommandFolder()
    let bad = try folder.write("bad.conf", rough)
    let good = try folder.write("good.conf", smooth)
    let run = try edit(["fmt", "--check", bad, good])
    #expect(run.status == 1 && run.output == "\(bad)\n")
    #expect(try CommandFile.text(folder["bad.conf"]) == rough)
    #expect(try edit(["fmt", "--check", good]).status == 0)
    #expect(try edit(["fmt", "--check", "-"], input: rough).status == 1)
  }

  @Test func theDifferenceIsPrintedAndNothingWritten() throws {
    let folder = try CommandFolder()
    let path = try folder.write("corosync.conf", "totem {\n}\nabd:2\n")
    let run = try edit(["fmt", "--diff", path])
    let hunk = "@@ -1,3 +1,3 @@\n totem {\n }\n-abd:2\n+abd: 2\n"
    #expect(run.output == "--- \(path)\n+++ \(path)\n\(hunk)" && run.status == 0)
    #expect(try CommandFile.text(folder["corosync.conf"]) == "totem {\n}\nabd:2\n")
    #expect(try edit(["fmt", "--diff", "--check", path]).status == 1)
  }

  @Test func aFileWithErrorsIsLeftAloneAndTheOthersAreNot() throws {
    let folder = try CommandFolder()
    let broken = try folder.write("broken.conf", "totem {\nversion:2\n")
    let path = try folder.write("corosync.conf", rough)
    let run = try edit(["fmt", broken, path])
    #expect(run.status == 1)
    #expect(
      run.errors.contains("\(broken):1:1: error: ") && run.errors.contains("[section-not-closed]"))
    #expect(try CommandFile.text(folder["broken.conf"]) == "totem {\nversion:2\n")
    #expect(try CommandFile.text(folder["corosync.conf"]) == smooth)
  }

  @Test func aMissingFileEndsWithStatus2AndTheOthersAreLaidOut() throws {
    let folder = try CommandFolder()
    let path = try folder.write("corosync.conf", rough)
    #expect(try edit(["fmt", "\(folder.path)/none", path]).status == 2)
    #expect(try CommandFile.text(folder["corosync.conf"]) == smooth)
  }

  @Test(arguments: ["x", "-1", "17", ""])
  func aWrongWidthIsWrongUsage(_ width: String) throws {
    #expect(try edit(["fmt", "--indent=\(width)", "-"]).status == 64)
  }
}

/// Runs the program `corosync-edit` to its end.
private func edit(_ arguments: [String], input: String = "") throws -> CommandResult {
  try CommandProcess.run(
    [CommandProcess.path(ofProduct: "corosync-edit")] + arguments, input: Array(input.utf8),
    within: nil)
}
