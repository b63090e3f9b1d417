import CorosyncStore
import Glibc
import SystemPackage

/// A temporary copy of the CIB, as it will be when maintenance mode has ended.
struct ScratchCIB {
  let path = "/run/corosync-edit-\(UInt64.random(in: 0 ... .max)).xml"

  private init() {}

  /// Makes a copy, passes it to `body`, and removes it.
  static func withCopy<Value>(_ body: (ScratchCIB) throws -> Value) throws -> Value {
    let status = try PacemakerStatus.here()
    let copy = ScratchCIB()
    defer { unlink(copy.path) }
    // The CIB can contain passwords.
    try ConfigurationFile.make(
      FilePath(copy.path), with: PacemakerTool.queryCIB.run(), permissions: 0o600)
    try PacemakerTool.setMaintenance(false).run(on: copy)
    // crm_simulate does not know that a remote node loses these attributes when it reconnects.
    for node in status.offlineRemoteNodes ?? [] {
      let attributes = "//node_state[@uname='\(node)']/transient_attributes"
      try PacemakerTool("cibadmin", ["--delete-all", "--force", "--xpath", attributes]).run(
        on: copy)
    }
    return try body(copy)
  }
}
