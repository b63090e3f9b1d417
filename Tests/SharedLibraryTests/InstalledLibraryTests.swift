import TestSupport
import Testing

/// The examples, with the library as `make install` and the wheel deliver it.
@Suite(.needsSharedLibrary, .slow) struct InstalledLibraryTests {
  private let library: SharedLibrary
  private var folder: CommandFolder { library.folder }

  /// A program that is much smaller than the real one, with the real library beside it.
  private let program: String

  init() throws {
    library = try SharedLibrary()
    program = try library.folder.write("program", "#!/bin/sh\necho 1.2.3\n", mode: 0o755)
    try library.run("ln", "-s", library.path, library.folder.path)
  }

  /// Runs a script that finds neither the library nor the module of this repository.
  private func run(_ script: String, _ arguments: String...) throws -> CommandResult {
    try CommandProcess.run(
      ["env", "--chdir", folder.path, "sh", "-ec", script, Repository.root] + arguments)
  }

  /// Checks the example in C, which `script` runs with a token as its argument.
  private func expectSetsToken(_ script: String) throws {
    let expected = try CommandFile.text(SharedLibrary.example)
      .replacing("token: 3000", with: "token: 5000")
      .replacing("config_version: 1", with: "config_version: 2")
    let changed = try run(script, "5000")
    #expect(changed.status == 0 && changed.output == expected, "\(changed)")
    let refused = try run(script, "abc")
    #expect(refused.status == 1 && refused.output == "", "\(refused)")
    #expect(refused.errors.contains(/error: .*"abc"/), "\(refused)")
  }

  @Test func `the C example builds with pkg-config`() throws {
    let make = #"make -s -C "$0" DESTDIR="$PWD/root" PROGRAM="$PWD/program""#
    let built = try run(
      """
      \(make) install
      export PKG_CONFIG_SYSROOT_DIR=$PWD/root PKG_CONFIG_PATH=$PWD/root/usr/local/lib/pkgconfig
      pkg-config --modversion corosync-conf
      gcc -Wall -Wextra -Werror -o set-token "$0/Examples/c/set-token.c" \\
        $(pkg-config --cflags --libs corosync-conf)
      """)
    try #require(built.status == 0 && built.lines == ["1.2.3"], "\(built)")
    try expectSetsToken(
      #"LD_LIBRARY_PATH=root/usr/local/lib ./set-token "$1" <"$0/Examples/corosync.conf""#)

    let left = try run("\(make) uninstall; find root ! -type d")
    #expect(left.status == 0 && left.lines == [], "\(left)")
  }

  @Test func `the Python example runs from the wheel`() throws {
    let unpacked = try run(
      """
      python3 -m zipfile --extract "$("$0/Packaging/wheel" --local program .)" site
      test -e site/corosync_conf/py.typed
      """)
    try #require(unpacked.status == 0, "\(unpacked)")
    let script =
      #"PYTHONPATH=site "$0/Examples/python/add_link.py" "$0/Examples/corosync.conf" "$1""#
    let added = try run(script, "10.10.2.0/24")
    #expect(added.status == 0 && added.output.contains("ring2_addr: 10.10.2.3\n"), "\(added)")
    #expect(added.errors.hasSuffix("apply would accept the new file\n"), "\(added)")
    let refused = try run(script, "abc")
    #expect(refused.status == 1 && refused.output == "", "\(refused)")
    #expect(refused.errors.contains(/error: .*"abc"/), "\(refused)")
  }
}
