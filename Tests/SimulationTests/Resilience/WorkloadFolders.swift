import SystemPackage
import TestSupport

/// Real folders with the files in which a command looks for Pacemaker, for each kind of fencing.
struct WorkloadFolders {
  private let folder: CommandFolder

  init() throws {
    folder = try CommandFolder()
    for fencing in DrawnCluster.Fencing.allCases {
      let cib = Self.cib(for: fencing)
      let socket = cib == nil ? "" : "0: 00000002 00000000 00010000 0001 01 815 @cib_rw\n"
      try write(
        "Num RefCount Protocol Flags Type St Inode Path\n" + socket,
        to: "\(fencing)/proc/net/unix")
      if let cib { try write(cib, to: "\(fencing)/var/lib/pacemaker/cib/cib.xml") }
    }
  }

  /// The folder that stands for `/`.
  func root(for fencing: DrawnCluster.Fencing) -> FilePath { FilePath(folder["\(fencing)"]) }

  /// Returns nil if there is no Pacemaker.
  static func cib(for fencing: DrawnCluster.Fencing) -> String? {
    guard fencing == .enabled || fencing == .disabled else { return nil }
    return """
      <cib admin_epoch="0" epoch="3" num_updates="0">
        <configuration>
          <crm_config>
            <cluster_property_set id="options">
              <nvpair id="name" name="cluster-name" value="\(Site.clusterName)"/>
              <nvpair id="fencing" name="stonith-enabled" value="\(fencing == .enabled)"/>
            </cluster_property_set>
          </crm_config>
          <nodes/>
          <resources/>
        </configuration>
      </cib>

      """
  }

  private func write(_ text: String, to path: String) throws {
    let parts = path.split(separator: "/")
    for count in 1..<parts.count { try folder.makeFolder(parts[..<count].joined(separator: "/")) }
    try folder.write(path, text)
  }
}
