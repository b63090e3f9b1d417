import CorosyncStore
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The unit that starts a guard at boot, in the directories of an imaginary machine.
struct GuardUnitTests {
  private static let units = "etc/systemd/system"
  private static let wants = "\(units)/corosync.service.wants"
  private static let packaged = "corosync-edit-guard.service"

  private let root: CommandFolder
  private let unit: GuardUnit
  private let state = StateDirectory.pathForRoot

  init() throws {
    root = try CommandFolder()
    unit = GuardUnit(root: FilePath(root.path), program: "/usr/local/bin/corosync-edit")
    try shell("mkdir -p \(Self.units) run/systemd/system")
  }

  @discardableResult
  private func shell(_ script: String) throws -> [String] {
    let result = try CommandProcess.run(["sh", "-ec", "cd \(root.path); \(script)"])
    try #require(result.status == 0, "\(result)")
    return result.lines
  }

  private func listing() throws -> [String] { try shell("find etc -printf '%p %y %l\\n' | sort") }

  private func text() throws -> String {
    try CommandFile.text(root["\(Self.wants)/\(GuardUnit.name)"])
  }

  private static let enablingPackage =
    "mkdir \(wants); touch packaged; ln -s \"$PWD/packaged\" \(wants)/\(packaged)"
  private static let maskingPackage = "ln -s /dev/null \(units)/\(packaged)"

  @Test(arguments: [
    "true", "\(enablingPackage); rm packaged",
    "\(maskingPackage); install -D /dev/null var/lib/systemd/deb-systemd-helper-masked/\(packaged)",
  ])
  func `corosync wants the unit until it is removed`(setup: String) throws {
    try shell(setup)
    let before = try listing()
    #expect(unit.obstacle(for: state) == nil)
    for _ in 1...2 { try unit.install(for: state) }
    #expect(try text().contains("\nExecStart=/bin/sh -c ") && unit.isInstalled(for: state))
    try unit.remove()
    #expect(try listing() == before)
  }

  @Test(arguments: [enablingPackage, maskingPackage, "ln -s /dev/null \(units)/\(GuardUnit.name)"])
  func `an enabled or a masked unit is left alone`(setup: String) throws {
    try shell(setup)
    let before = try listing()
    try unit.install(for: state)
    #expect(unit.obstacle(for: state) == nil && !unit.isInstalled(for: state))
    #expect(try listing() == before)
  }

  @Test func `another state directory needs the unit beside that of the package`() throws {
    try shell(Self.enablingPackage)
    try unit.install(for: "/srv/it's 100% $HOME\\\n")
    #expect(try text().hasSuffix(#" guard --state-dir '/srv/it\'s 100%% $$HOME\\\n'"# + "\n"))
    #expect(!unit.isInstalled(for: state))
  }

  @Test(arguments: [("run/systemd", "systemd is not running"), (units, "is not writable")])
  func `a machine that can't have the unit says why`(missing: String, reason: String) throws {
    try shell("rm -r \(missing)")
    let before = try listing()
    try unit.install(for: state)
    #expect(unit.obstacle(for: state)?.hasSuffix(reason) == true)
    #expect(try listing() == before)
  }

  @Test func `a program in a temporary directory is an obstacle`() throws {
    var unit = unit
    unit.program = FilePath(try root.write("corosync-edit", ""))
    #expect(unit.obstacle(for: state)?.hasSuffix("is in a temporary directory") == true)
    // root must not run what somebody puts there after a reboot.
    try unit.install(for: state)
    let text = try CommandFile.text(root["etc/systemd/system/\(GuardUnit.name)"])
    #expect(!text.contains(unit.program.string), "\(text)")
  }

  @Test func `the unit stays while a change is open, or may be about to begin`() throws {
    let bench = try TwinBench(records: "1/waiting")
    defer { withExtendedLifetime(bench) {} }
    let journal = try bench.store().journal
    let state = journal.directory.path
    try unit.install(for: state)
    unit.removeIfUnused(by: journal)
    #expect(unit.isInstalled(for: state))

    try journal.close(#require(try journal.list().entries.first), note: "for the test")
    let lock = try journal.lock(waiting: .zero)
    unit.removeIfUnused(by: journal)
    #expect(unit.isInstalled(for: state))
    lock.release()
    unit.removeIfUnused(by: journal)
    #expect(!unit.isInstalled(for: state))
  }
}
