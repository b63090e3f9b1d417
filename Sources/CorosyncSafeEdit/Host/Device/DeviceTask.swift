import CorosyncConf
import FoundationEssentials

/// A request about the quorum device, which the tools of its two programs carry out.
///
/// All nodes have the same certificate, which has the cluster's name and is signed by the host of
/// corosync-qnetd. Private keys are sent only as input and output, never as arguments of a command.
/// Source: corosync-qdevice-net-certutil(8), corosync-qnetd-certutil(8).
enum DeviceTask: Codable, Hashable, Sendable {
  /// On a node: print `missing COMMAND` without the package, and `closed` without a connection.
  case checkNode(server: String, port: UInt16)
  /// On the host: print `missing COMMAND`, `uncertified` or `stopped`, if that is so.
  ///
  /// A host that has only the tool for certificates, as with a container, prints `unseen`. After
  /// `stopped` come the lines of a ``QnetdFailure``.
  case checkHost
  /// On the host: print the certificate that signs all others.
  case readAuthority
  /// Print the authority and the node's certificate, if that is valid for this cluster.
  case readCertificates(cluster: String)
  /// Put the certificates aside, and begin new ones that trust this authority.
  case begin(authority: Data)
  /// Print a request for the cluster's certificate.
  case request(cluster: String)
  /// On the host: print the certificate for a request.
  case sign(cluster: String, request: Data)
  /// On the host: print the certificate that was signed last for a name; nothing if there is none.
  case readSigned(cluster: String)
  /// On the host: replace the file of that certificate; an empty one removes the file.
  case replaceSigned(cluster: String, certificate: Data)
  /// Take the signed certificate, and print it with its private key.
  case takeCertificate(Data)
  /// On a node: print the authority that it trusts.
  case readTrustedAuthority
  /// Print the node's certificate with its private key.
  case readPair
  /// Take a certificate with its private key.
  case takePair(Data)
  /// Print the paths that show an unfinished setup; nothing if the certificates are final.
  case readUnverified
  /// Bring back the certificates from before ``begin(authority:)``.
  case restore
  /// Remove the certificates from before ``begin(authority:)``.
  case keep
  /// Remove all certificates, and the failed state of the unit.
  case remove
  /// Print the reason why the device does not vote; nothing if it does.
  case readVote
  /// Print the status of corosync-qdevice; nothing if it does not run.
  case readStatus
  /// Print `quorum.device.timeout` of the running corosync; nothing if it is not set.
  case readTimeout
  /// Set `quorum.device.timeout` in the running corosync, and not in the file; nil removes the key.
  case setTimeout(milliseconds: UInt32?)

  private static let authority = "/etc/corosync/qnetd/nssdb/qnetd-cacert.crt"

  /// Returns the file in which the host keeps a cluster's certificate, as one word of a script.
  private static func signedFile(of cluster: String) -> String {
    "/etc/corosync/qnetd/nssdb/cluster-\(command: "\(cluster)").crt"
  }

  /// The first lines of every script: its helper functions, and `$d` for the certificates'
  /// directory.
  ///
  /// New certificates are marked with the file `$d/unproved` until ``keep`` makes them final, and
  /// the former ones wait in `$d.before` meanwhile. After `quietly` or `reading`, `$o` has the
  /// output of the tool.
  private static let start = """
    d=\(QdeviceStatusReader.certificateFolder)
    has_key() { certutil -K -d "$d" -f "$d/pwdfile.txt" 2>/dev/null | grep -q "Cluster Cert"; }
    # Prints what a tool said where it failed, and no secret: the tools print none.
    quietly() { o=$("$@" 2>&1) || { echo "$o"; exit 1; }; }
    # Has a tool read a file with the input, which is no secret. A tool in a container shares
    # only /tmp with its host, and may run as another user.
    reading() {
      i=$(mktemp /tmp/qdevice.XXXXXX 2>/dev/null) ||
        { i=/tmp/qdevice.$$ && [ ! -e "$i" ] && (set -C; : >"$i"); } || exit 1
      chmod 644 "$i" && cat >"$i" || exit 1
      o=$("$@" -c "$i" 2>&1); r=$?
      rm -f "$i"
      [ "$r" = 0 ] || { echo "$o"; exit 1; }
    }
    missing() {
      for t in apt-get dnf zypper; do
        command -v $t >/dev/null && { echo "missing $t install -y $1"; return; }
      done
      echo "missing install $1"
    }
    tidy() { rmdir /etc/corosync/qdevice/net /etc/corosync/qdevice 2>/dev/null || :; }

    """

  var script: RootShellScript { RootShellScript(text: Self.start + text, input: input, limit: 60) }

  private var input: Data {
    switch self {
    case .begin(let data), .sign(_, let data), .takeCertificate(let data), .takePair(let data),
      .replaceSigned(_, let data):
      data
    default: Data()
    }
  }

  private var text: String {
    switch self {
    case .checkNode(let server, let port):
      // A firewall may drop packets without an answer.
      """
      command -v corosync-qdevice-net-certutil >/dev/null || missing corosync-qdevice
      timeout 5 bash -c 'exec 3<>/dev/tcp/$0/$1' \(command: "\(server)") \(port) 2>/dev/null ||
      echo closed
      """
    case .checkHost:
      """
      command -v corosync-qnetd-certutil >/dev/null || { missing corosync-qnetd; exit 0; }
      [ -s \(Self.authority) ] || echo uncertified
      command -v corosync-qnetd-tool >/dev/null || { echo unseen; exit 0; }
      corosync-qnetd-tool -s >/dev/null 2>&1 && exit 0
      echo stopped
      \(QnetdFailure.script)
      """
    case .readAuthority: "sed -n \"/BEGIN/,\\$p\" \(Self.authority)"
    case .readCertificates(let cluster):
      """
      n=\(command: "\(cluster)")
      has_key && certutil -V -u C -d "$d" -n "Cluster Cert" >/dev/null 2>&1 || exit 0
      certutil -L -d "$d" -n "Cluster Cert" | grep -qxF "        Subject: \\"CN=$n\\"" || exit 0
      certutil -L -d "$d" -n "QNet CA" -a; certutil -L -d "$d" -n "Cluster Cert" -a
      """
    case .begin:
      // Certificates that an earlier call left unfinished are deleted, not kept as a backup.
      """
      if [ -e "$d" ] && [ ! -e "$d/unproved" ]; then
        rm -rf "$d.before" && mv "$d" "$d.before" || exit 1
      fi
      rm -rf "$d" && mkdir -p -m 0770 "$d" && : >"$d/unproved" || exit 1
      reading corosync-qdevice-net-certutil -i
      quietly certutil -L -d "$d" -n "QNet CA"
      """
    case .request(let cluster):
      """
      quietly corosync-qdevice-net-certutil -r -n \(command: "\(cluster)")
      cat "$d/qdevice-net-node.crq"
      """
    case .sign(let cluster, _):
      // The tool exits with 0 even if it could not sign. So an older certificate is moved aside,
      // and only a new file counts as success. That move may fail, if only a container can write
      // there.
      """
      c=\(Self.signedFile(of: cluster))
      [ ! -e "$c" ] || mv "$c" "$c.before" 2>/dev/null
      reading corosync-qnetd-certutil -s -n \(command: "\(cluster)")
      [ -s "$c" ] || { [ ! -e "$c.before" ] || mv "$c.before" "$c"; echo "$o"; exit 1; }
      rm -f "$c.before"
      cat "$c"
      """
    case .readSigned(let cluster):
      "c=\(Self.signedFile(of: cluster)); [ ! -e \"$c\" ] || cat \"$c\""
    case .replaceSigned(let cluster, let certificate):
      "\(certificate.isEmpty ? "rm -f " : "cat >")\(Self.signedFile(of: cluster))"
    case .takeCertificate:
      """
      reading corosync-qdevice-net-certutil -M
      cat "$d/qdevice-net-node.p12"
      """
    case .readTrustedAuthority: "certutil -L -d \"$d\" -n \"QNet CA\" -a"
    case .readPair:
      // pcs and pvecm don't leave the exported pair on all nodes.
      """
      p=$(mktemp "$d/pair.XXXXXX") || exit 1
      trap 'rm -f "$p"' EXIT
      quietly pk12util -d "$d" -k "$d/pwdfile.txt" -o "$p" -W "" -n "Cluster Cert"
      cat "$p"
      """
    case .takePair:
      """
      umask 077
      cat >"$d/qdevice-net-node.p12"
      quietly corosync-qdevice-net-certutil -m -c "$d/qdevice-net-node.p12"
      has_key || { echo "$o"; exit 1; }
      """
    case .readUnverified: "ls -d \"$d.before\" \"$d/unproved\" 2>/dev/null || :"
    case .restore:
      """
      [ -e "$d/unproved" ] || [ ! -e "$d" ] || exit 0
      rm -rf "$d" || exit 1
      if [ -e "$d.before" ]; then mv "$d.before" "$d"; else tidy; fi
      """
    case .keep: "rm -rf \"$d.before\" \"$d/unproved\""
    case .remove:
      """
      rm -rf "$d" "$d.before" || exit 1
      systemctl reset-failed corosync-qdevice >/dev/null 2>&1
      tidy
      """
    case .readStatus: "corosync-qdevice-tool -s -v 2>/dev/null || :"
    case .readTimeout: "corosync-cmapctl -g quorum.device.timeout 2>/dev/null | sed -n 's/.* = //p'"
    case .setTimeout(let milliseconds?):
      "quietly corosync-cmapctl -s quorum.device.timeout u32 \(milliseconds)"
    case .setTimeout(nil):
      """
      corosync-cmapctl -g quorum.device.timeout 2>/dev/null | grep -q " = " || exit 0
      quietly corosync-cmapctl -d quorum.device.timeout
      """
    case .readVote:
      // "A" tells that the device of a node reports, and "V" that it votes.
      """
      corosync-quorumtool -s 2>/dev/null | grep -q " A,V,.*(local)" && exit 0
      s=$(corosync-qdevice-tool -s 2>&1 | sed -n "s/^State:[[:space:]]*//p")
      echo "${s:-corosync-qdevice is not running}"
      """
    }
  }
}
