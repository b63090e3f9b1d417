import TestSupport
import Testing

struct RenameInFileTests {
  @Test func `no machine is asked about a file that no daemon uses`() throws {
    let folder = try CommandFolder()
    try folder.write("corosync.conf", Repository.text("Examples/corosync.conf"))
    try folder.write("ssh", "#!/bin/sh\n: >\"$0.called\"\nexit 255\n")
    let script = """
      cd "$0" && chmod +x ssh &&
        PATH=$0 "$1" node rename dos two --yes --file corosync.conf --state-dir "$0/state"
      """
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let result = try CommandProcess.run(["sh", "-c", script, folder.path, program])
    #expect(result.status == 0, "\(result)")
    #expect(try !CommandFile.names(in: folder.path).contains("ssh.called"))
  }
}
