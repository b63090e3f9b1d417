/// A new link address that other nodes can't reach, such as a loopback or multicast address.
///
/// The daemons accept it, but the link is never connected. ``AddressUnusableRule`` only warns,
/// because it also finds addresses that may work, and those that a running cluster already has.
enum LinkAddressUnusableHazard: HazardRule {
  static let ids: [Hazard.ID] = [.linkAddressUnusable]

  static func hazards(of subject: HazardSubject) -> [Hazard] {
    unreachableAddresses(in: subject) + movesToMisreadAddresses(in: subject)
  }

  private static func unreachableAddresses(in subject: HazardSubject) -> [Hazard] {
    guard subject.new.nodes.count > 1 else { return [] }
    let known = Set(subject.old.nodes.flatMap(\.addresses.texts))
    return subject.new.nodes.flatMap { node in
      node.addresses.compactMap { link, address -> Hazard? in
        guard !known.contains(address.value), let kind = unusableKind(of: address.value, subject)
        else { return nil }
        return hazard(
          "link \(link) of \(node.quotedMention) would use \"\(redacted(address.value))\", "
            + "\(kind) address that the other nodes can't reach",
          advice: "use an address of that node in the link's network", at: address.range)
      }
    }
  }

  /// Finds the moves to an address such as `10.10.8`, which has lost a number.
  private static func movesToMisreadAddresses(in subject: HazardSubject) -> [Hazard] {
    let before = subject.old.nodesByID
    return subject.new.nodes.flatMap { node in
      node.linkAddresses.filter(\.isOdd).compactMap { address -> Hazard? in
        guard case .address(let meaning) = address.meaning, let id = node.id?.value,
          let former = before[id]?.addresses[address.linkNumber]?.value,
          IPOrHostName.read(former).meaning != address.meaning
        else { return nil }
        return hazard(
          "link \(address.link) of \(node.quotedMention) would use "
            + "\"\(redacted(address.value))\", which corosync reads as \(meaning)",
          advice: "write the address as four numbers without leading zeros", at: address.range)
      }
    }
  }

  private static func unusableKind(of text: String, _ subject: HazardSubject) -> String? {
    if let address = IPAddress(text) { return address.unmapped.unusableKind }
    let resolved = subject.new.address(of: text, subject.options.resolver)?.unmapped
    // A name of the loopback interface is a fault of one machine: see AddressNotHereHazard.
    return resolved?.isLoopback == true ? nil : resolved?.unusableKind
  }
}
