import TestSupport
import Testing

/// A real cluster in the state of a `BrokenCluster`.
///
/// Links 0 and 1 use networks 0 and 2. Network 1 always works: it has ssh, the quorum device, and
/// the address that Pacemaker manages. On pmxcfs, only the management network has ssh.
struct BrokenLab {
  let lab: LabCluster
  let state: BrokenCluster

  private let texts: BrokenCluster.Texts
  private let firstKey: [UInt8]
  private var rightKey: [UInt8]

  init(_ state: BrokenCluster) throws {
    self.state = state
    let size = ["--nodes", "\(state.machines.count)", "--networks", "3"]
    let base = try LabCluster.configuration(size + ["--links", "\(state.linkCount)"])
    texts = state.texts(
      from: base.replacing("10.10.1.", with: "10.10.2."), deviceHost: "10.10.1.100",
      formerNetwork: "10.10.1.")
    var options = size + LabCluster.options(forHosts: texts.hosts)
    if state.hasDevice { options.append("--qnetd") }
    if state.hasPacemaker { options.append("--pacemaker") }
    if state.isOnPmxcfs { options.append("--like-hosts") }
    lab = try LabCluster.withSSH(
      options, file: texts.text(of: state.past == nil ? .older : .ancestor, on: 0))
    firstKey = try CommandFile.read(lab.keyFile(of: "uno"))
    rightKey = firstKey
    try lab.resolveNamesToNetwork1()
    if state.hasDevice { for node in state.nodes { try lab.device("start", node.name) } }
    if state.freezesResources { try lab.require("crm_attribute -n no-quorum-policy -v freeze") }
    if let past = state.past { try live(through: past) }
    if let content = state.sharedFile { try restartPmxcfs(with: content, on: state.nodes) }
    try loadLastChange()
    try stopDaemons()
    try damageNetwork()
    try restartDaemons()
    // pmxcfs overwrites the local file whenever it has synchronized with a new membership.
    if state.isOnPmxcfs { try waitUntilStable() }
    try damageFilesAndServices()
    try waitUntilStable()
  }

  /// Runs the command of a past; without `config_version`, the next reload makes the change.
  private mutating func live(through past: BrokenCluster.Past) throws {
    switch past {
    case .keyRenewed:
      try lab.require("corosync-edit key renew --yes")
      rightKey = try CommandFile.read(lab.keyFile(of: "uno"))
    case .linkMoved:
      try lab.require("corosync-edit link move 0 --network 10.10.0.0/24 --yes")
    case .nodeRemoved:
      let name = try #require(state.removedNode).name
      try lab.require("systemctl disable --now corosync", on: name)
      try lab.waitForMembership()
      if state.hasVersions { try lab.require("corosync-edit node remove \(name) --yes") }
    }
  }

  /// Gives pmxcfs a new database with a shared file; a write to `/etc/pve` would cause a reload.
  private func restartPmxcfs(with content: BrokenCluster.Content, on nodes: [BrokenCluster.Node])
    throws
  {
    for node in nodes {
      try lab.require("systemctl stop pve-cluster", on: node.name)
      try lab.require("find /var/lib/pve-cluster -type f -delete", on: node.name)
      try put(content, on: node)
    }
    for node in nodes { try lab.require("systemctl start pve-cluster", on: node.name) }
    guard content != .foreign else { return }
    for node in nodes {
      let folders = ["/etc/pve/priv/lock", "/etc/pve/nodes/\(node.name)"]
      let isWritable = try poll(within: .seconds(60)) {
        try lab.run(["mkdir", "-p"] + folders, on: node.name).status == 0 ? true : nil
      }
      try #require(isWritable == true, "/etc/pve is read-only on \(node.name)")
    }
    try lab.require("cp -r \(lab.labFolder)/pve/nodes /etc/pve")
  }

  private func loadLastChange() throws {
    for node in state.nodes {
      try put(node.machine.reloadedContent, on: node)
    }
    try lab.require("corosync-cfgtool -R")
    for node in state.nodes {
      let isLoaded = try poll(within: .seconds(30)) {
        try lab.runsItsFile(node.name) ? true : nil
      }
      try #require(isLoaded == true, "\(node.name) did not reload")
    }
  }

  /// Runs before the network is damaged, because Pacemaker stops cleanly only with its peers.
  private func stopDaemons() throws {
    for node in state.nodes where !node.machine.keepsRunning {
      try lab.require("systemctl stop corosync", on: node.name)
    }
  }

  private func damageNetwork() throws {
    let rules = state.filters.flatMap { filter in
      let (source, target) = (state.nodes[filter.source].name, state.nodes[filter.target].name)
      let packets = filter.passesPings ? "udp dport 5405-5412" : ""
      return [0, 2].map { "iifname \(source)-\($0) oifname \(target)-\($0) \(packets) drop" }
    }
    if !rules.isEmpty { try lab.filter(rules) }
    for node in state.nodes {
      for (link, condition) in node.machine.links.enumerated() {
        let network = 2 * link
        let old = "10.10.\(network).\(node.index + 1)"
        let new = BrokenCluster.Texts.newAddress(for: old)
        if state.addresses == .new || condition == .addressLost {
          try lab.require("ip address del \(old)/24 dev net\(network)", on: node.name)
        }
        if state.addresses != .old, condition != .addressLost {
          try lab.require("ip address add \(new)/24 dev net\(network)", on: node.name)
        }
        if condition == .cableCut { try lab.cut(node.name, network: network) }
      }
    }
  }

  private func restartDaemons() throws {
    if state.isOnPmxcfs { try restartPmxcfs(with: .foreign, on: state.nodes.filter(\.isForeign)) }
    for node in state.nodes where node.machine.wasRestarted {
      guard let content = node.machine.runs else { continue }
      try put(content, on: node)
      try put(node.machine.runningKey, on: node)
      // It is part of the state if a daemon fails to start.
      _ = try lab.run(["systemctl", "start", "corosync"], on: node.name)
      if state.hasDevice {
        _ = try lab.run(["systemctl", "start", "corosync-qdevice"], on: node.name)
      }
    }
  }

  private func damageFilesAndServices() throws {
    for node in state.nodes {
      try put(node.machine.file, on: node)
      try put(node.machine.key, on: node)
      if node.machine.isDeviceStopped {
        try lab.require("systemctl stop corosync-qdevice", on: node.name)
      }
      if state.areKeysTouched, node.machine.key != .missing {
        try lab.require("chmod 0400 /etc/corosync/authkey", on: node.name)
      }
      if let service = node.machine.disabledService {
        try lab.require("systemctl disable \(service)", on: node.name)
      }
      if let original = node.machine.cloneOf {
        try lab.require("hostname \(state.nodes[original].name)", on: node.name)
      }
      if !node.machine.hasSSH { try lab.ssh("stop", node.name) }
    }
    if state.isDeviceHostDown { try lab.stopDaemon("qnetd") }
  }

  /// Waits until no membership has changed for longer than a change takes, and Pacemaker is idle.
  private func waitUntilStable() throws {
    let losesNodes =
      state.addresses == .new || !state.filters.isEmpty
      || state.nodes.contains { !$0.hasWorkingLinks }
    let quietTime = Duration.seconds(losesNodes ? 14 : 4)
    try lab.waitForStableMemberships(of: state.nodes.map(\.name), during: quietTime)
    for node in try nodesWithWorkingPacemaker() {
      try lab.require("crm_resource --wait --timeout 90", on: node)
    }
  }

  /// The nodes of the quorate partition that run Pacemaker; empty if two partitions are quorate.
  func nodesWithWorkingPacemaker() throws -> [String] {
    guard state.hasPacemaker else { return [] }
    let quorate = try state.nodes.filter {
      try $0.machine.keepsRunning && lab.partition(of: $0.name)?.isQuorate == true
    }
    let rings = Set(try quorate.map { try lab.partition(of: $0.name)?.ring })
    return rings.count == 1 ? quorate.map(\.name) : []
  }

  private func put(_ content: BrokenCluster.Content?, on node: BrokenCluster.Node) throws {
    let bytes = content.map { Array(texts.text(of: $0, on: node.index).utf8) }
    try put(bytes, at: lab.configuration(of: node.name), isSecret: false)
  }

  private func put(_ key: BrokenCluster.Key, on node: BrokenCluster.Node) throws {
    let bytes: [UInt8]? =
      switch key {
      case .right: rightKey
      case .other: rightKey.map { $0 ^ UInt8(node.index + 1) }
      case .retired: firstKey
      case .new: rightKey.map { ~$0 }
      case .missing: nil
      }
    try put(bytes, at: lab.keyFile(of: node.name), isSecret: true)
  }

  /// Leaves a file alone if it has these bytes, because its time shows whether a daemon has read it.
  private func put(_ bytes: [UInt8]?, at path: String, isSecret: Bool) throws {
    guard bytes != (try? CommandFile.read(path)) else { return }
    guard let bytes else { return try CommandFile.remove(path) }
    try CommandFile.write(bytes, to: path, mode: isSecret ? 0o400 : 0o644)
  }
}
