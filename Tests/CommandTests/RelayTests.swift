import TestSupport
import Testing

/// `--cluster`, with stand-ins for ssh and for the program on the member.
struct RelayTests {
  private func relay(login: String) throws -> CommandResult {
    let folder = try CommandFolder()
    try folder.write("ssh", "#!/bin/bash\n\(login)\nexec sh -c \"${!#}\"\n", mode: 0o755)
    try folder.write("id", "#!/bin/sh\necho 0\n", mode: 0o755)
    try folder.write("corosync-edit", "#!/bin/sh\necho '{}'; exit 2\n", mode: 0o755)
    return try withExtendedLifetime(folder) {
      try CommandProcess.run(
        LabCluster.program + ["verify", "--format", "json", "--cluster", "uno"],
        environment: ["PATH": "\(folder.path):/usr/bin:/bin"])
    }
  }

  @Test func `the output of the login is left out`() throws {
    let result = try relay(login: "printf 'Welcome\\nto uno'")
    #expect(result.status == 2 && result.output == "{}\n" && result.errors.isEmpty, "\(result)")
  }

  @Test func `a login that runs no command says why`() throws {
    let result = try relay(login: "echo Log in as alice.; exit 142")
    #expect(result.output.isEmpty && result.errors == "Log in as alice.\n", "\(result)")
  }
}
