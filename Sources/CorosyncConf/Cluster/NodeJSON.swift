extension JSONObject {
  /// Describes a node as `node list` does; take it from a configuration without secrets.
  package init(listing node: Node) {
    let addresses = node.addresses.map { link, address -> JSONObject in
      ["link": link.rawValue, "address": address.value]
    }
    self = [
      "nodeid": node.id?.value.rawValue, "name": node.name?.value, "votes": node.voteCount,
      "addresses": addresses,
    ]
  }
}
