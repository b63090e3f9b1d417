import CorosyncConf

extension OperationList {
  static func addLink(_ fields: JSONFields) throws -> any EditOperation {
    let addresses = try linkAddresses(fields)
    return LazyEditOperation.addLink(
      try fields["link"]?.link(), addresses: addresses, settings: try linkSettings(fields),
      allowsHostNames: try fields.flag("keepNames"), knownNetworks: addresses.knownNetworks,
      ifNeeded: try fields.flag("ifNeeded"))
  }

  static func removeLink(_ fields: JSONFields) throws -> any EditOperation {
    RemoveLink(try fields.required("link").link()).repeatable(if: try fields.flag("ifNeeded"))
  }

  static func moveLink(_ fields: JSONFields) throws -> any EditOperation {
    let addresses = try linkAddresses(fields)
    return MoveLink(
      try fields.required("link").link(), to: addresses,
      allowsHostNames: try fields.flag("keepNames"), knownNetworks: addresses.knownNetworks)
  }

  static func swapLinks(_ fields: JSONFields) throws -> any EditOperation {
    let link = try fields.required("link").link()
    let other = try fields.required("other")
    guard try other.link() != link else { throw other.mismatch("another link") }
    return LazyEditOperation.swapLinks(link, try other.link())
  }

  static func setLink(_ fields: JSONFields) throws -> any EditOperation {
    SetLink(try fields.required("link").link(), settings: try linkSettings(fields))
  }

  private static func linkAddresses(_ fields: JSONFields) throws -> LinkAddresses {
    let addresses = LinkAddresses(
      given: try fields["addresses"]?.strings() ?? [:], network: try fields["network"]?.network(),
      hostPartLink: try fields["hostPartOf"]?.link())
    if addresses.hostPartLink != nil, addresses.network == nil {
      throw Failure.invalid("\(fields.place).hostPartOf needs a network")
    }
    return addresses
  }

  private static func linkSettings(_ fields: JSONFields) throws -> LinkSettings {
    LinkSettings(
      port: try fields["port"]?.integer(), priority: try fields["priority"]?.integer(),
      transport: try fields["transport"]?.string(),
      pingInterval: try fields["pingInterval"]?.milliseconds(),
      pingTimeout: try fields["pingTimeout"]?.milliseconds(),
      pingPrecision: try fields["pingPrecision"]?.integer(),
      pongCount: try fields["pongCount"]?.integer())
  }
}

extension LinkAddresses {
  /// The given network, if there is one; the library does not look at those of the machine.
  fileprivate var knownNetworks: [IPNetwork] { network.map { [$0] } ?? [] }
}
