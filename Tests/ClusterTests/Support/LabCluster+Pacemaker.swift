import TestSupport
import Testing

/// A stand-in for Pacemaker on the nodes of a lab: its configuration, and the socket of its process.
extension LabCluster {
  private static let folder = "/var/lib/pacemaker/cib"

  /// Gives a node the configuration that Pacemaker leaves after it ran in a cluster.
  func leavePacemakerConfiguration(of cluster: String, on node: String) throws {
    let nodes = ClusterTests.nodes.enumerated().map { #"<node id="\#($0 + 1)" uname="\#($1)"/>"# }
    let lines =
      [
        "<cib epoch=\"65\">", #"<nvpair id="n" name="cluster-name" value="\#(cluster)"/>"#,
        "<nodes>",
      ]
      + nodes + ["</nodes>", "</cib>"]
    let script = #"rm -rf $0 $0.*; mkdir -p $0 && printf '%s\n' "$@" >$0/cib.xml"#
    #expect(try run(["sh", "-c", script, Self.folder] + lines, on: node).status == 0)
  }

  /// The folders of a node that have a configuration of Pacemaker, such as `cib`.
  func pacemakerFolders(on node: String) throws -> [String] {
    try run(["sh", "-c", "ls \(Self.folder)*/cib.xml | cut -d/ -f5"], on: node).lines
  }

  /// Runs `body` while Pacemaker seems to run on a node.
  func withPacemaker(on node: String, _ body: () throws -> Void) throws {
    try leavePacemakerConfiguration(of: "ours", on: node)
    try holding("socket.AF_UNIX", #""\0cib_rw""#, on: node, body)
  }

  /// Runs `body` while a program on a node has a socket; `family` and `address` are in Python.
  func holding(
    _ family: String, _ address: String, on node: String, _ body: () throws -> Void
  ) throws {
    let script = """
      import socket, sys
      s = socket.socket(\(family), socket.SOCK_DGRAM)
      s.bind(\(address)); print("bound", file=sys.stderr, flush=True); sys.stdin.read()
      """
    let holder = try start(["python3", "-c", script], on: node, input: nil)
    defer {
      holder.endInput()
      _ = try? holder.wait()
    }
    try holder.waitForMessage("bound")
    try body()
  }
}
