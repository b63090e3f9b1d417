import Glibc
import TestSupport
import Testing

enum DebianTools {
  static let need: String = "needs debhelper, rpm and gcc"
  static let areHere: Bool =
    (try? CommandProcess.run(["sh", "-c", "command -v dh && command -v rpm && command -v gcc"]))?
    .status == 0
}

/// The packages, made from programs that need no build.
@Suite(.slow, .enabled(if: DebianTools.areHere, "\(DebianTools.need)"))
struct PackageTests {
  private let folder: CommandFolder

  init() throws { folder = try CommandFolder() }

  private func run(_ arguments: String...) throws -> CommandResult {
    try CommandProcess.run(["env", "--chdir", Repository.root] + arguments)
  }

  /// Compiles a program that prints a version and calls `hypotf`.
  private func compile(with options: String...) throws -> String {
    let source = try folder.write(
      "program.c",
      """
      #include <math.h>
      #include <stdio.h>
      int main(int count, char **words) {
        puts("1.2.3 (commit 0123456)");
        return hypotf(3 * count, 4 * count) != 5 * count;
      }
      """)
    let arguments = ["gcc", "-o", folder["program"], source] + options + ["-lm"]
    let result = try CommandProcess.run(arguments)
    try #require(result.status == 0, "\(result)")
    return folder["program"]
  }

  /// Compiles a stand-in for the shared library, beside the program.
  private func compileLibrary(with options: String...) throws {
    let name = "libcorosync-conf.so.1"
    let source = try folder.write("library.c", "void corosync_conf_free(void *document) {}\n")
    let result = try CommandProcess.run(
      ["gcc", "-shared", "-fPIC", "-Wl,-soname,\(name)", "-o", folder[name], source] + options)
    try #require(result.status == 0, "\(result)")
  }

  /// Runs make for a full or a static program, and returns the path of the package.
  private func make(_ target: String, isStatic: Bool = false) throws -> String {
    let program = try compile(
      with: isStatic ? "-static" : Repository.path("Sources/COldGlibc/hypotf.c"))
    let made = try run(
      "make", target, "\(isStatic ? "STATIC_" : "")PROGRAM=\(program)", "PACKAGES=\(folder.path)")
    try #require(made.status == 0, "\(made)")
    return try #require(made.lines.last)
  }

  @Test func `the Debian package has the program and all that belongs to it`() throws {
    try compileLibrary()
    let package = try make("deb")
    let libraries = "./usr/lib/" + (try run("gcc", "-print-multiarch").lines.joined())
    #expect(package.hasPrefix(folder["corosync-edit_1.2.3-1_"]))
    let files = try run("dpkg-deb", "--contents", package).lines.map { line in
      line.split(separator: " ").dropFirst(5).joined(separator: " ")
    }
    let expected = [
      "./lib/systemd/system/corosync-edit-guard.service",
      "./usr/bin/corosync-edit",
      "./usr/include/corosync_conf.h",
      "\(libraries)/libcorosync-conf.so -> libcorosync-conf.so.1",
      "\(libraries)/libcorosync-conf.so.1",
      "\(libraries)/pkgconfig/corosync-conf.pc",
      "./usr/lib/tmpfiles.d/corosync-edit.conf",
      "./usr/sbin/corosync-edit -> ../bin/corosync-edit",
      "./usr/share/bash-completion/completions/corosync-edit",
      "./usr/share/doc/corosync-edit/Documentation/tour.md",
      "./usr/share/doc/corosync-edit/Examples/corosync.conf",
      "./usr/share/doc/corosync-edit/LICENSES-LINKED",
      "./usr/share/doc/corosync-edit/copyright",
      "./usr/share/fish/vendor_completions.d/corosync-edit.fish",
      "./usr/share/man/man8/corosync-edit-set.8.gz -> corosync-edit-change.8.gz",
      "./usr/share/man/man8/corosync-edit.8.gz",
      "./usr/share/zsh/vendor-completions/_corosync-edit",
    ]
    #expect(Set(expected).subtracting(files) == [])
  }

  @Test func `the RPM package has the program and all that belongs to it`() throws {
    try compileLibrary()
    let package = try make("rpm")
    #expect(package.hasPrefix(folder["corosync-edit-1.2.3-1."]))
    let files = try run("rpm", "--dbpath", folder["rpm"], "--query", "--list", "--package", package)
    let expected = [
      "/usr/bin/corosync-edit",
      "/usr/include/corosync_conf.h",
      "/usr/lib/systemd/system/corosync-edit-guard.service",
      "/usr/lib/tmpfiles.d/corosync-edit.conf",
      "/usr/lib64/libcorosync-conf.so",
      "/usr/lib64/libcorosync-conf.so.1",
      "/usr/lib64/pkgconfig/corosync-conf.pc",
      "/usr/sbin/corosync-edit",
      "/usr/share/doc/corosync-edit/Documentation/tour.md",
      "/usr/share/licenses/corosync-edit/LICENSES-LINKED",
      "/usr/share/man/man8/corosync-edit-set.8",
    ]
    #expect(Set(expected).subtracting(files.lines) == [], "\(files)")
  }

  @Test(.enabled(if: geteuid() == 0, "needs root"))
  func `the RPM package can be installed where sbin is a link to bin`() throws {
    let script = """
      mkdir -p "$0/usr/bin" && ln -s bin "$0/usr/sbin"
      rpm --root "$0" --install --nodeps --noscripts "$1" && "$0/usr/sbin/corosync-edit"
      """
    let result = try run("sh", "-c", script, folder["root"], make("rpm"))
    #expect(result.status == 0, "\(result)")
  }

  @Test(arguments: [false, true])
  func `a wheel names its systems, and has the licences of what is linked in`(isStatic: Bool) throws
  {
    try compileLibrary()
    let wheel = try make(isStatic ? "static-wheel" : "wheel", isStatic: isStatic)
    #expect(
      wheel.contains(isStatic ? /-manylinux_2_17_\w+\.musllinux_/ : /-manylinux_2_34_\w+\.whl/))
    #expect(try run("python3", "-m", "zipfile", "--extract", wheel, folder.path).status == 0)
    let licenses = try CommandFile.text(
      folder["corosync_edit-1.2.3.dist-info/licenses/LICENSES-LINKED"])
    for package in ["swift-argument-parser", "swift-system", "swift-subprocess"] {
      #expect(licenses.contains("== \(package), "))
    }
    #expect(licenses.contains("## Runtime Library Exception"))
    #expect(licenses.contains("GNU LESSER GENERAL PUBLIC LICENSE") == isStatic)
    #expect(try folder.names().contains("corosync_conf") != isStatic)
  }

  @Test func `a library that can't be loaded on RHEL 9 gets no wheel`() throws {
    try compileLibrary(with: "-Wl,--no-as-needed", "-lresolv")
    let program = try compile(with: Repository.path("Sources/COldGlibc/hypotf.c"))
    let made = try run("make", "wheel", "PROGRAM=\(program)", "PACKAGES=\(folder.path)")
    #expect(made.status != 0 && made.errors.contains(".so.1 needs libresolv.so.2"), "\(made)")
  }

  @Test func `the archive has the static program and its licences`() throws {
    #expect(
      try run("tar", "--list", "--file", make("archive", isStatic: true)).lines.sorted() == [
        "corosync-edit", "corosync-edit-licenses/", "corosync-edit-licenses/LICENSE",
        "corosync-edit-licenses/LICENSES-LINKED",
      ])
  }

  /// The stand-in for Docker runs the command of the image on this machine.
  @Test(arguments: [true, false])
  func `an image is saved only if it finds a dangerous change`(hasProgram: Bool) throws {
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let engine = try folder.write(
      "engine",
      """
      #!/bin/bash
      [[ $* =~ (program=|--volume.)([^: ]+) ]] && cd "${BASH_REMATCH[2]}"
      case $1 in
        build) ! \(hasProgram) || cp corosync-edit \(folder.path) ;;
        run) PATH=\(folder.path):/usr/bin sh -c "${*: -1}" ;;
      esac

      """, mode: 0o755)
    let wrapper = try folder.write("wrapper", "#!/bin/sh\nexec \(program) \"$@\"\n", mode: 0o755)
    let made = try run(
      "make", "archive", "image", "STATIC_PROGRAM=\(wrapper)", "PACKAGES=\(folder.path)",
      "ENGINE=\(engine)")
    #expect(made.errors.contains("found no new address") != hasProgram, "\(made)")
    #expect(try folder.names().contains { $0.hasSuffix("-image.tar.gz") } == hasProgram, "\(made)")
  }

  @Test func `a program that can't start on RHEL 9 gets no wheel`() throws {
    let program = try compile(with: "-Wl,--no-as-needed", "-lresolv")
    let made = try run("make", "wheel", "PROGRAM=\(program)", "PACKAGES=\(folder.path)")
    #expect(made.status != 0 && made.errors.contains("needs GLIBC_2.35 (for hypotf)"), "\(made)")
    #expect(made.errors.contains("needs libresolv.so.2"), "\(made)")
    #expect(try !folder.names().contains { $0.hasSuffix(".whl") })
  }
}
