import CorosyncConf
import CorosyncRuntime
import CorosyncSafeEdit

/// Looks up the host names in arguments on this machine.
enum HostNameLookup {
  /// The addresses of a host; empty for an unknown name, and if this program can't look names up.
  static func addresses(of host: String) -> [IPAddress] {
    guard Resolver.canLookUp(host), let resolver = Invocation.machine.resolver else { return [] }
    return resolver.addresses(of: host)
  }

  /// The address of a host name; any other text is returned unchanged.
  ///
  /// Throws ``CommandError`` for a name without an address, and for one with several.
  static func address(of text: String) throws -> String {
    // A text that looks like an address is checked later, together with the file.
    guard IPAddress(text) == nil, text.contains(where: \.isLetter), !text.contains(":") else {
      return text
    }
    guard RuntimeTrait.isEnabled else {
      throw CommandError(
        .refused, "\"\(text)\" can't be resolved by this static build",
        hints: ["give an IP address"])
    }
    let found = addresses(of: text).filter { !$0.isLoopback }
    guard let address = found.first else {
      throw CommandError(
        .refused,
        "\"\(text)\" is neither an IP address nor a host name that resolves",
        hints: ["give an IP address"])
    }
    guard found.count == 1 else {
      throw CommandError(
        .refused,
        "\"\(text)\" resolves to \(found.map { "\($0)" }.joined(separator: ", "))",
        hints: ["give one of these addresses"])
    }
    return "\(address)"
  }
}
