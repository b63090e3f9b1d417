import Glibc
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncStore

/// A file that gets a secret is closed to other users.
struct SecretFileTests {
  private static let secret = "key: Zq8Xw3Kp9Lm2Vb7Rt5Yh"

  private let folder: CommandFolder
  private let files = LocalFileSystem()
  private var path: FilePath { FilePath(folder["corosync.conf"]) }

  init() throws { folder = try CommandFolder() }

  private func content(_ line: String) -> [UInt8] { Array("totem {\n  \(line)\n}\n".utf8) }

  private func create(with line: String) throws {
    try folder.write("corosync.conf", content(line))
    try #require(chmod(path.string, 0o664) == 0)
  }

  private func replace(with line: String) throws {
    let file = try ConfigurationFile(path: path)
    #expect(try file.replace(with: content(line), over: file.read()).isEmpty)
  }

  @Test(arguments: [
    ("token: 3000", secret), ("token: 3000", "# \(secret)"), ("# key: see the wiki", secret),
    (secret, "key: Hy5tR7bV2mL9pK3wX8qZ"),
  ])
  func `other users lose their permissions`(old: String, new: String) throws {
    try create(with: old)
    if geteuid() == 0 { try #require(chown(path.string, 1000, 1001) == 0) }
    var expected = try files.fileAccess(at: path)
    expected?.permissions = 0o660
    try replace(with: new)
    #expect(try files.fileAccess(at: path) == expected)
  }

  @Test(arguments: [
    ("token: 3000", "token: 5000"), ("token: 3000", "keyfile: /etc/corosync/other"),
    ("token: 3000", "# key: see the wiki"), ("token: 3000", "key: (secret)"),
    (secret, "\t\(secret) \n  token: 5000"), (secret, "token: 3000"),
  ])
  func `without a new secret the mode stays`(old: String, new: String) throws {
    try create(with: old)
    try replace(with: new)
    #expect(try files.status(at: path).permissions == 0o664)
  }

  @Test func `a new file is closed from the start`() throws {
    try ConfigurationFile.make(path, with: content(Self.secret), permissions: 0o666)
    #expect(try files.status(at: path).permissions & 0o607 == 0o600)
  }

  @Test func `an ACL keeps its named users, and does not let the others in again`() throws {
    try create(with: "token: 3000")
    var open = LocalFileSystemTests.list
    open[open.count - 6] = 4
    let old = try files.open(path, for: .reading)
    defer { files.close(old) }
    // The file system of the temporary folder may not support access control lists.
    guard try tolerating(.notSupported, files.set(.accessControlList, to: open, in: old)) != nil
    else { return }
    #expect(try files.status(at: path).permissions == 0o644)
    try replace(with: Self.secret)
    let new = try files.open(path, for: .reading)
    defer { files.close(new) }
    #expect(try files.value(of: .accessControlList, in: new) == LocalFileSystemTests.list)
  }
}
