import CorosyncConf

/// The files that tell glibc how to look up host names.
///
/// They only explain the result of a lookup, so a file that can't be read counts as empty.
struct ResolverSettings {
  var files = WorkloadFileReader()

  /// The name servers in resolv.conf(5), which glibc asks in this order.
  var nameServers: [String] { values(of: "nameserver", in: "/etc/resolv.conf").compactMap(\.first) }

  /// True if an answer may come from a source that glibc asks after DNS has failed.
  ///
  /// With `hosts: files dns myhostname`, as on RHEL, the machine's own name then resolves to all of
  /// its addresses, and other names seem not to exist. Source: nss-myhostname(8).
  func mayHideOutage(_ answer: HostLookup.Answer, for name: String, on hostName: String) -> Bool {
    let mayBeMadeUp =
      answer.addresses.count > 1 || answer.addresses.contains { $0.isLinkLocal || $0.isLoopback }
    let isOwn = name.lowercased() == hostName.lowercased()
    let mayBeOfMyhostname = isOwn && mayBeMadeUp
    guard answer == .noSuchName || mayBeOfMyhostname else { return false }
    return hasSourceAfterDNS && !isInHostsFile(name)
  }

  private var hasSourceAfterDNS: Bool {
    let sources = values(of: "hosts:", in: "/etc/nsswitch.conf").joined()
    return sources.drop { $0 != "dns" }.count > 1
  }

  private func isInHostsFile(_ name: String) -> Bool {
    words(in: "/etc/hosts").joined().contains { $0.lowercased() == name.lowercased() }
  }

  private func values(of keyword: String, in path: String) -> [[String]] {
    words(in: path).filter { $0.first == keyword }.map { Array($0.dropFirst()) }
  }

  /// Returns the words of each line, without comments.
  private func words(in path: String) -> [[String]] {
    files.lines(of: path).map { line in
      line.prefix { $0 != "#" }.split(whereSeparator: \.isWhitespace).map(String.init)
    }
  }
}
