import CorosyncConf

/// The part of a ``ChangeReview`` that is about the addresses from which links move away.
struct MovedLinkReview {
  /// The addresses of a node on a link, before and after the change.
  private struct Move {
    let node: NodeID
    let old: IPAddress
    let new: IPAddress
  }

  private let change: ReviewedChange

  init(_ change: ReviewedChange) { self.change = change }

  var review: ChangeReview {
    var review = ChangeReview()
    guard let files = change.filesOfCluster() else { return review }
    let replaced = change.replacedIDs
    let references = StaleReferenceFinder(in: files)
      .tasks(afterChanging: change.old, to: change.new, except: replaced)
    let moves = moves(except: replaced)
    let assigned = moves.isEmpty ? [] : change.machineOfCluster?.network.addresses ?? []
    // The device has to move before the nodes give up their addresses in its network.
    let device = taskForDevice(after: moves, assigned)
    var tasks = ShownPlan.Tasks(
      [device].compactMap(\.self) + references, ", if the old addresses go away")
    if leavesInterfaces(moves, assigned) {
      tasks.shortForm = "nothing while the old addresses stay"
    }
    review.shown.afterwards = [tasks]
    return review
  }

  private func moves(except replaced: Set<NodeID>) -> [Move] {
    change.old.links(movedIn: change.new).flatMap { link in
      let after = change.new.addresses(on: link)
      return change.old.addresses(on: link).compactMap { node, text -> Move? in
        guard !replaced.contains(node), let newText = after[node], newText != text,
          let old = change.address(of: text), let new = change.address(of: newText), old != new
        else { return nil }
        return Move(node: node, old: old, new: new)
      }
    }
  }

  /// True if this machine shows that the links move to other interfaces.
  ///
  /// The old interfaces then usually keep their addresses, for management or storage.
  private func leavesInterfaces(_ moves: [Move], _ assigned: [AssignedAddress]) -> Bool {
    func interface(near address: IPAddress) -> UInt32? {
      assigned.first { $0.isInSubnet(address) }?.interfaceIndex
    }
    return !moves.isEmpty
      && moves.allSatisfy { move in
        guard let old = interface(near: move.old), let new = interface(near: move.new) else {
          return false
        }
        return old != new
      }
  }

  /// Returns the task for a qnetd host in a network that the nodes leave; nil if there is none.
  private func taskForDevice(after moves: [Move], _ assigned: [AssignedAddress]) -> String? {
    guard !moves.isEmpty, let host = change.new.quorum.device?.net.host?.value,
      let address = change.address(of: host)
    else { return nil }
    // Once this machine has given up its old address, the length of the prefix is unknown.
    let usualLength = address.family == .v4 ? 24 : 64
    let length = assigned.first { $0.isInSubnet(address) }?.prefixLength ?? usualLength
    guard let network = IPNetwork(containing: address, prefixLength: length),
      moves.contains(where: { network.contains($0.old) && !network.contains($0.new) })
    else { return nil }
    let command: ShellCommand = "corosync-edit qdevice set --host ADDRESS --restart"
    return "give the qnetd host \(escaped(host)) an address outside of \(network), or the device "
      + "loses its vote, and run: \(here: command)"
  }
}
