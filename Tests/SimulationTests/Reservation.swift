import CorosyncConf
import TestSupport

@testable import CorosyncSafeEdit

/// A program's claim on corosync's ports on its machine, for a rehearsal or during a write.
struct Reservation {
  struct Rehearsal {
    /// The program that has asked for it.
    let command: Int?
    let sockets: Set<UDPPath.End>

    /// The time at which the sockets close by themselves.
    let expiry: Time

    /// The numbers of the calls that have opened and closed the sockets.
    let openingStep: Int
    var closingStep: Int?
  }

  let program: Int
  let node: Int
  var isReleased = false

  /// Nil if no sockets were opened.
  var rehearsal: Rehearsal?
}

extension World.State {
  /// As in the kernel, a reservation ends with its program; a stopped one can't notice the expiry.
  func isHeld(_ reservation: Reservation) -> Bool {
    let holder = programs[reservation.program]
    if reservation.isReleased || holder.isDead || holder.hasEnded { return false }
    guard let rehearsal = reservation.rehearsal else { return true }
    return now < rehearsal.expiry || holder.isStopped
  }

  var heldReservations: [Reservation] { reservations.filter(isHeld) }

  /// Returns the number of the reservation; nil if the machine has another one.
  mutating func reservePorts(for program: Int) -> Int? {
    let node = programs[program].node
    if heldReservations.contains(where: { $0.node == node }) { return nil }
    reservations.append(Reservation(program: program, node: node))
    return reservations.count - 1
  }

  mutating func open(_ sockets: Set<UDPPath.End>, under number: Int) {
    let agent = reservations[number].program
    tell("\(programs[agent].name) rehearses")
    reservations[number].rehearsal = Reservation.Rehearsal(
      command: pipe(to: agent).map { pipes[$0].programs[Pipe.Side.asking.rawValue] },
      sockets: sockets, expiry: now + .seconds(10), openingStep: steps)
  }

  /// True if both ends of a path have a socket, and packets pass between them.
  func isAnswered(_ path: UDPPath, from node: Int) -> Bool {
    guard holder(of: path.localEnd) != nil, let peer = holder(of: path.reversed.localEnd),
      !programs[peer.program].isStopped, nodes[node].side == nodes[peer.node].side
    else { return false }
    if networks?.probe(path.remote, from: node) == .unresolved { return false }
    guard let site else { return true }
    return site.carries(IPAddress(path.local), at: node)
      && site.carries(IPAddress(path.remote), at: peer.node) && !site.separates(node, peer.node)
  }

  private func holder(of socket: UDPPath.End) -> Reservation? {
    heldReservations.first { $0.rehearsal?.sockets.contains(socket) == true }
  }

  // MARK: Conditions

  /// True if an agent of a command has opened sockets, and has not lived to close them.
  func hasUnfinishedRehearsal(of command: Int) -> Bool {
    reservations.compactMap(\.rehearsal).contains { $0.command == command && $0.closingStep == nil }
  }

  /// Records it if a daemon needs a port that a rehearsal has, unless that program is suspended.
  mutating func checkPorts(of new: Loaded, on node: Int) {
    for (number, link) in new.links {
      guard let address = link.addresses[node] else { continue }
      let port = link.port.flatMap { UInt16($0.text) } ?? 5405 + UInt16(number.rawValue)
      guard let holder = holder(of: UDPPath.End(address: "\(address)", port: port)),
        !programs[holder.program].isStopped
      else { continue }
      networks?.badReloads.append("version \(new.version) found port \(port) in a rehearsal")
    }
  }
}
