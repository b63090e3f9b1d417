import CorosyncConf

/// The certificates that corosync-qdevice and corosync-qnetd use to identify each other.
///
/// The tools of these two programs make them. All nodes have the same certificate, which has the
/// cluster's name and is signed by the host of corosync-qnetd. The old certificates are kept until
/// ``keep()``. Source: corosync-qdevice-net-certutil(8), corosync-qnetd-certutil(8).
package struct DeviceCertificates: Sendable {
  /// The folder of corosync-qdevice's certificates on a node.
  static let folder = DeviceTool.certificateFolder

  /// The first lines of every script.
  private static let start = """
    d=\(folder)
    has_key() { certutil -K -d "$d" -f "$d/pwdfile.txt" 2>/dev/null | grep -q "Cluster Cert"; }
    # Prints what a tool said where it failed, and no secret: the tools print none.
    quietly() { o=$("$@" 2>&1) || { echo "$o"; exit 1; }; }
    # Has a tool read a file with the input, which only root can read meanwhile.
    reading() {
      i=$(mktemp) && cat >"$i" || exit 1
      o=$("$@" -c "$i" 2>&1); r=$?
      rm -f "$i"
      [ "$r" = 0 ] || { echo "$o"; exit 1; }
    }

    """

  /// The path, on the host of corosync-qnetd, of the certificate that signs all others.
  static let authority = "/etc/corosync/qnetd/nssdb/qnetd-cacert.crt"

  /// The nodes, this one first.
  private let nodes: [ReachedMachine]
  private let host: PlainHost
  private let cluster: String

  package init(of nodes: [ReachedMachine], signedBy host: PlainHost, for cluster: String) {
    (self.nodes, self.host, self.cluster) = (nodes, host, cluster)
  }

  private var name: ShellCommand { "\(cluster)" }

  /// True if all nodes have the same certificate for this cluster, signed by the host.
  package func areThere() -> Bool {
    let look = """
      \(Self.start)n=\(name)
      p() { certutil -L -d "$d" -n "$1" -a | tr -d "[:space:]"; }
      has_key && certutil -V -u C -d "$d" -n "Cluster Cert" >/dev/null 2>&1 || exit 1
      certutil -L -d "$d" -n "Cluster Cert" | grep -qxF "        Subject: \\"CN=$n\\"" || exit 1
      p "QNet CA"; p "Cluster Cert"
      """
    let answers = nodes.results(of: look).map { try? $0.get() }
    guard let first = answers.first ?? nil, answers.allSatisfy({ $0 == first }),
      let authority = try? host.run(
        "sed -n \"/BEGIN/,\\$p\" \(Self.authority) | tr -d \"[:space:]\"")
    else { return false }
    return !authority.isEmpty && first.starts(with: authority)
  }

  /// Makes new certificates on all nodes.
  ///
  /// Private keys are sent only as input and output, never as arguments of a command.
  package func make() throws(Objection) {
    let authority = try host.run("cat \(Self.authority)")
    // Certificates that an earlier call left unfinished are deleted, not kept as a backup.
    try nodes.run(
      """
      \(Self.start)if [ -e "$d" ] && [ ! -e "$d/unproved" ]; then
        rm -rf "$d.before" && mv "$d" "$d.before" || exit 1
      fi
      rm -rf "$d" && mkdir -p -m 0770 "$d" && : >"$d/unproved" || exit 1
      reading corosync-qdevice-net-certutil -i
      quietly certutil -L -d "$d" -n "QNet CA"
      """, input: authority)
    let first = Array(nodes.prefix(1))
    let request = try first.run(
      """
      \(Self.start)quietly corosync-qdevice-net-certutil -r -n \(name)
      cat "$d/qdevice-net-node.crq"
      """
    ).joined()
    // The tool exits with 0 even if it could not sign.
    let certificate = try host.run(
      """
      \(Self.start)c=/etc/corosync/qnetd/nssdb/cluster-\(name).crt
      [ ! -e "$c" ] || mv "$c" "$c.before" || exit 1
      reading corosync-qnetd-certutil -s -n \(name)
      [ -s "$c" ] || { [ ! -e "$c.before" ] || mv "$c.before" "$c"; echo "$o"; exit 1; }
      rm -f "$c.before"
      cat "$c"
      """, input: Array(request))
    let pair = try first.run(
      """
      \(Self.start)reading corosync-qdevice-net-certutil -M
      cat "$d/qdevice-net-node.p12"
      """, input: certificate
    ).joined()
    try Array(nodes.dropFirst()).run(
      """
      \(Self.start)umask 077
      cat >"$d/qdevice-net-node.p12"
      quietly corosync-qdevice-net-certutil -m -c "$d/qdevice-net-node.p12"
      has_key || { echo "$o"; exit 1; }
      """, input: Array(pair))
  }

  /// Restores the certificates from before ``make()``; returns the failures.
  package func takeBack() -> [Objection] {
    nodes.results(
      of: """
        \(Self.start)[ -e "$d/unproved" ] || exit 0
        rm -rf "$d" || exit 1
        if [ -e "$d.before" ]; then mv "$d.before" "$d"; else \(Self.removingFolders) fi
        """
    ).failures
  }

  /// Removes the certificates from before ``make()``; call it when the device votes.
  package func keep() {
    _ = nodes.results(of: "\(Self.start)rm -rf \"$d.before\" \"$d/unproved\"")
  }

  /// A script that removes all certificates of a node.
  static let removal = "\(start)rm -rf \"$d\" \"$d.before\" || exit 1; \(removingFolders)"

  private static let removingFolders =
    "rmdir /etc/corosync/qdevice/net /etc/corosync/qdevice 2>/dev/null || :;"
}
