import TestSupport
import Testing

extension LabCluster {
  /// Leaves a stopped node with Debian's example file, and without a key or a journal.
  func reinstall(_ node: String) throws {
    let example = """
      totem {
        version: 2
        cluster_name: debian
        crypto_cipher: none
        crypto_hash: none
      }
      logging {
        to_logfile: yes
        logfile: /var/log/corosync/corosync.log
      }
      quorum {
        provider: corosync_votequorum
      }
      nodelist {
        node {
          name: node1
          nodeid: 1
          ring0_addr: 127.0.0.1
        }
      }

      """
    try require("rm -rf /etc/corosync/* /var/lib/corosync/* /var/lib/corosync-edit", on: node)
    try CommandFile.write(Array(example.utf8), to: configuration(of: node))
  }
}
