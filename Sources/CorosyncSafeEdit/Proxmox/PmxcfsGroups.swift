import CorosyncConf
import CorosyncStore

/// The members of the two process groups of pmxcfs, as corosync-cpgtool(8) lists them.
///
/// A pmxcfs that fails to write its database leaves the group for files until it is restarted.
/// `/etc/pve/.members` does not show that, because it follows the group for status.
struct PmxcfsGroups {
  private var ofFiles: Set<NodeID> = []
  private var ofStatus: Set<NodeID> = []

  /// Reads the output of the tool; throws unless it has the known columns.
  init(output: String) throws(Objection) {
    let header = output.prefix { $0 != "\n" }.split(whereSeparator: \.isWhitespace)
    guard header.starts(with: ["Group", "Name", "PID", "Node", "ID"]), output.hasSuffix("\n") else {
      throw Objection(message: "corosync-cpgtool printed no table of groups, PIDs and node ids")
    }
    self.init(listing: output)
  }

  /// Reads the name of each group, and below it an indented line "PID NODEID (…)" for each member.
  init(listing: String) {
    var group: Substring = ""
    for line in listing.split(separator: "\n") {
      guard line.first?.isWhitespace == true else {
        group = line
        continue
      }
      let words = line.split(whereSeparator: \.isWhitespace)
      guard words.count > 1, let number = UInt32(words[1]) else { continue }
      if group.hasPrefix("pve_dcdb_v") { ofFiles.insert(NodeID(rawValue: number)) }
      if group.hasPrefix("pve_kvstore_v") { ofStatus.insert(NodeID(rawValue: number)) }
    }
  }

  /// The nodes whose pmxcfs is in the group that gets the files.
  var synchronized: Set<NodeID> { ofFiles }

  /// The nodes whose pmxcfs is connected to corosync, but gets no files.
  var unsynchronized: Set<NodeID> { ofStatus.subtracting(ofFiles) }

  /// True for a line of its log after which pmxcfs fails until it is restarted.
  ///
  /// It may still join the group for some seconds at a time, so one look at that can miss the fault.
  static func isOfLastingFailure(_ line: String) -> Bool {
    ["commit transaction failed", "sqlite3_step failed", "serious internal error"]
      .contains { line.contains($0) }
  }

  /// Returns those of some members that stay ``unsynchronized``; throws if corosync can't be asked.
  ///
  /// `local` is this node.
  static func unsynchronizedNodes(among members: Set<NodeID>, from local: NodeID) throws(Objection)
    -> Set<NodeID>
  {
    try nodesStayingUnsynchronized(
      among: members, joined: ProxmoxMembers.here()?.hasJoined == true ? local : nil,
      on: SystemClock(), asking: here)
  }

  /// Returns the same for any machine, whose corosync `groups` asks.
  ///
  /// `joined` is a node whose pmxcfs says that it is in the cluster. A listing without that node
  /// was not understood, and proves nothing about the others.
  static func nodesStayingUnsynchronized(
    among members: Set<NodeID>, joined: NodeID?, on clock: any StoreClock,
    asking groups: () throws(Objection) -> PmxcfsGroups
  ) throws(Objection) -> Set<NodeID> {
    var suspects = members
    var isUnderstood = false
    // A pmxcfs that is joining tries each group every 5 seconds.
    _ = try clock.poll(every: .milliseconds(500), within: .seconds(6)) {
      () throws(Objection) -> Bool? in
      let listed = try groups()
      if let joined, !listed.ofStatus.contains(joined) { return nil }
      isUnderstood = true
      suspects.formIntersection(listed.unsynchronized)
      return suspects.isEmpty ? true : nil
    }
    guard isUnderstood else {
      throw Objection(message: "corosync-cpgtool does not list the pmxcfs of this node")
    }
    return suspects
  }

  /// Asks the corosync of this machine.
  static func here() throws(Objection) -> PmxcfsGroups {
    let result: ExternalProgram.Result
    do {
      result = try ExternalProgram("corosync-cpgtool", []).run()
    } catch {
      throw Objection(error)
    }
    guard result.isSuccess else {
      throw Objection(message: result.explaining("corosync-cpgtool failed"))
    }
    return try PmxcfsGroups(output: result.text)
  }
}
