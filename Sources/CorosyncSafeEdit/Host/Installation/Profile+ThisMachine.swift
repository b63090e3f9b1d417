package import CorosyncConf
import CorosyncStore
import SystemPackage

extension Profile {
  /// Returns the platform that manages a file of this machine; nil if none is known to.
  ///
  /// Proxmox VE manages the files in `/etc/pve`, and the local copy that corosync reads.
  package static func here(of path: String) -> Profile? {
    let files = BoundedFileSystem()
    let pmxcfs = Pmxcfs()
    func isManaged(_ file: FilePath) -> Bool {
      file.starts(with: pmxcfs.root) || file == pmxcfs.nodeCopy
    }
    guard path != "-", (try? files.status(at: Pmxcfs.database)) != nil else { return nil }
    // A pmxcfs that hangs would delay the answer, so the path is resolved only if necessary.
    if isManaged(FilePath(path).lexicallyNormalized()) { return .proxmox }
    guard let file = try? files.resolve(FilePath(path)), isManaged(file) else { return nil }
    return .proxmox
  }
}
