extension Configuration {
  /// The fixed size of knet's packets in bytes, with the IP header; nil if knet discovers it.
  package var knetMTU: Int? {
    // libknet ignores a size that no IP packet can have.
    guard totem.transport == .knet, let size = projection["totem.knet_mtu"].uint32?.value,
      (1...65535).contains(size)
    else { return nil }
    return Int(size)
  }
}
