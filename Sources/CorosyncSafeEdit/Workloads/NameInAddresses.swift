import CorosyncConf

/// The former name of a renamed node, which the file still has as the address of a link.
///
/// corosync does not start on any node unless all addresses resolve. So that name must stay.
struct NameInAddresses {
  private let hostNames: [String]

  /// Returns nil if no address is the name, with or without a domain.
  init?(_ name: String, in file: Configuration) {
    func host(_ name: String) -> String { name.prefix { $0 != "." }.lowercased() }
    hostNames = file.hostNames.filter { host($0) == host(name) }.uniqued()
    if hostNames.isEmpty { return nil }
  }

  /// The reason why the name must stay, as a clause.
  var reasonToKeep: String {
    "keep \(list(hostNames.map { escaped($0) })), which corosync.conf still has as an address; "
      + "without it corosync starts on no node"
  }
}
