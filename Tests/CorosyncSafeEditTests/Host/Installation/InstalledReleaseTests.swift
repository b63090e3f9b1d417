import CorosyncConf
import Glibc
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The release of the installed corosync, read from its program.
struct InstalledReleaseTests {
  @Test(arguments: [
    ("\u{7f}ELF\0version '%s'\03.1.7\0239.192.%d.%d\0127.0.0.1\0", Release(3, 1, 7)),
    ("\03.1.10\0text\03.1.10\0", Release(3, 1, 10)),
    // A build between two releases, and a program that names two.
    ("\03.1.9.5-bd1f\0", nil), ("\03.1.7\03.1.8\0", nil),
    ("", nil), ("3.1.7", nil), ("\03..7\0", nil), ("\099999999999999999999.1.7\0", nil),
  ])
  func `it is the only string that is a release`(program: String, release: Release?) {
    #expect(Release(compiledInto: Array(program.utf8)) == release)
  }

  @Test(arguments: [
    ("pie enforce_encryption without_udpu", Release(3, 2, 0)),
    ("unencrypted without_udpu", Release(3, 2, 0, build: .unencrypted)),
    ("unencrypted udpu", Release(3, 1, 10)),
  ])
  func `the features tell a build that always encrypts`(features: String, release: Release) {
    let line = "\nBuilt-in features: \(features)\n"
    #expect(Release(compiledInto: Array("\0Bug\03.1.10\0\(line)\0".utf8)) == release)
    #expect(Release(printed: "Corosync Cluster Engine, version '3.1.10.42-ab'\(line)") == release)
  }

  @Test(arguments: NewerCorosync.allCases.filter { $0.folder != nil })
  func `it is the kind of build of corosync 3.2`(build: NewerCorosync) throws {
    let program = try CommandFile.read("\(try #require(build.folder))/sbin/corosync")
    #expect(Release(compiledInto: program)?.description == build.version)
  }

  private static let program = "/usr/sbin/corosync"

  @Test(.enabled(if: access(program, X_OK) == 0, "corosync is not installed"))
  func `it is the one that corosync prints`() throws {
    let printed = try CommandProcess.run([Self.program, "-v"]).output
    let release = try #require(Release(compiledInto: try CommandFile.read(Self.program)))
    #expect(printed.contains("version '\(release)'"), "\(printed)")
  }
}
