/// An operation that gives nodes new addresses.
package protocol AddressOperation: EditOperation {
  /// The networks whose sizes are known; addresses in no such network may be taken for a /24.
  var knownNetworks: [IPNetwork] { get set }
}

extension AddressOperation {
  /// Returns the operation for addresses that may lie in these networks.
  package func knowing(_ networks: [IPNetwork]) -> Self {
    var operation = self
    operation.knownNetworks = networks
    return operation
  }

  /// The operation for addresses that are taken from a file or a machine, and so are those of hosts.
  package var trustingAddresses: Self { knowing([IPNetwork("0.0.0.0/0")].compactMap(\.self)) }
}

extension AddLink: AddressOperation {}
extension ReaddressLink: AddressOperation {}
extension AddNode: AddressOperation {}
