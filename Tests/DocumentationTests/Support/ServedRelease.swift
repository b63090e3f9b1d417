import Glibc
import TestSupport

/// A release on a web server on loopback, whose wheel starts the program under test.
struct ServedRelease {
  let folder: CommandFolder

  /// The value for `COROSYNC_EDIT_RELEASES`.
  let address: String

  /// Ends with this value.
  private let server: CommandProcess

  init() throws {
    folder = try CommandFolder()
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    try folder.write(
      "start.c",
      "#include <unistd.h>\nint main(int c, char **v) { return execv(\"\(program)\", v); }\n")
    let script = """
      cd \(folder.path) && gcc -o start start.c && version=$(./start --version | cut -d ' ' -f 1)
      \(Repository.path("Packaging/wheel")) start "served/$version"
      cd "served/$version" && sha256sum *.whl >SHA256SUMS
      """
    let made = try CommandProcess.run(["sh", "-ec", script])
    guard made.status == 0 else { throw CommandFailure("\(made)") }

    server = try CommandProcess([
      "/usr/bin/python3", "-u", "-m", "http.server", "--bind", "127.0.0.1", "-d", folder["served"],
      "0",
    ])
    for _ in 0..<6000 where server.linesSoFar.isEmpty { usleep(20_000) }
    guard let found = server.linesSoFar.first?.firstMatch(of: /http:\/\/[0-9.:]+/) else {
      throw CommandFailure("the server did not start: \(server.errorsSoFar)")
    }
    address = String(found.output)
  }
}
