import TestSupport

/// A change that a user wants, whatever route brings it.
enum DrawnChange {
  /// Sets keys of the section `quorum`; nil removes one.
  case options([String: String?])
  case votes(node: Int, UInt32)
  case addNode(Int)
  case removeNode(Int)
  case addLink(Int, network: Int)
  case moveLink(Int, network: Int)
  case removeLink(Int)
  case addDevice(DrawnFile.Device)
  case moveDevice(host: String)
  case removeDevice

  private static let otherDeviceHost = "192.168.0.101"

  /// Draws a change that makes sense for a file; the node on which it is typed stays.
  static func draw(for file: DrawnFile, of cluster: DrawnCluster, _ random: inout SplitMix64)
    -> DrawnChange
  {
    var changes = linkChanges(of: file, &random)
    if file.votes[cluster.spareMachine] == nil {
      changes += Array(repeating: .addNode(cluster.spareMachine), count: 4)
    }
    let others = file.nodes.filter { $0 != cluster.desk }
    if others.isEmpty { return random.pick(changes) }
    // A removal is most likely to go wrong where it leaves something behind.
    let hasLeftovers =
      file.votes.values.contains { $0 != 1 }
      || file.options.keys.contains { $0.hasPrefix("expected") }
    let removals = others.count * (hasLeftovers && others.count > 2 ? 4 : 1)
    changes += Array(repeating: .removeNode(random.pick(others)), count: removals)
    let node = random.pick(file.nodes)
    changes.append(
      .votes(node: node, random.pick([0, 1, 2, 2, 3].filter { $0 != file.votes[node] })))
    if let device = file.device {
      let host = device.host == Site.deviceHost ? otherDeviceHost : Site.deviceHost
      changes += [.removeDevice, .removeDevice, .moveDevice(host: host), .moveDevice(host: host)]
    } else if file.options["auto_tie_breaker"] != "1" {
      let isLMS = !file.votes.count.isMultiple(of: 2) && file.totalVotes == file.votes.count
      changes += Array(repeating: .addDevice(.init(isLMS: isLMS)), count: others.count == 1 ? 2 : 1)
    }
    return random.pick(changes + optionChanges(of: file, &random))
  }

  private static func linkChanges(of file: DrawnFile, _ random: inout SplitMix64) -> [DrawnChange] {
    let link = random.pick(file.links.keys.sorted())
    var changes: [DrawnChange] = file.links.count > 1 ? [.removeLink(link)] : []
    guard let network = Networks.all.last(where: { !file.links.values.contains($0) }),
      let free = Networks.all.first(where: { file.links[$0] == nil })
    else { return changes }
    changes += Array(repeating: .moveLink(link, network: network), count: 2 * file.links.count - 1)
    return changes + [.addLink(free, network: network)]
  }

  private static func optionChanges(of file: DrawnFile, _ random: inout SplitMix64) -> [DrawnChange]
  {
    func toggle(_ key: String, _ value: String = "1") -> DrawnChange {
      .options([key: file.options[key].map { $0 == "0" ? value : nil } ?? value])
    }
    var changes = [
      random.pick([toggle("wait_for_all"), toggle("expected_votes_tracking")]),
      toggle("expected_votes", "\(file.totalVotes + random.pick([0, 1, 1, 2]))"),
    ]
    guard file.device == nil else { return changes }
    guard file.options["auto_tie_breaker"] == "1" else {
      if file.votes.count == 2 { changes += Array(repeating: toggle("two_node"), count: 4) }
      if file.totalVotes.isMultiple(of: 2) { changes.append(toggle("auto_tie_breaker")) }
      return changes
    }
    let key = "auto_tie_breaker_node"
    let choices = ["lowest", "highest", "\(random.pick(file.nodes) + 1)"]
    let choice = random.pick(choices.filter { $0 != file.options[key] ?? "lowest" })
    changes += Array(repeating: .options([key: choice]), count: 12)
    return changes + [.options(["auto_tie_breaker": nil, key: nil])]
  }

  /// Returns the file as somebody edits it who thinks of nothing else, but of `two_node`.
  func applied(to old: DrawnFile) -> DrawnFile {
    var file = old
    file.version += 1
    switch self {
    case .options(let options): for (key, value) in options { file.options[key] = value }
    case .votes(let node, let votes): file.votes[node] = votes
    case .addNode(let node): file.votes[node] = 1
    case .removeNode(let node): file.votes[node] = nil
    case .addLink(let link, let network), .moveLink(let link, let network):
      file.links[link] = network
    case .removeLink(let link): file.links[link] = nil
    case .addDevice(let device): file.device = device
    case .moveDevice(let host): file.device?.host = host
    case .removeDevice: file.device = nil
    }
    if file.votes.count != 2 || file.device != nil { file.options["two_node"] = nil }
    return file
  }

  /// The arguments of the command for this change; `isComplete` has it start or stop services too.
  func arguments(for file: DrawnFile, isComplete: Bool) -> String {
    switch self {
    case .options(["expected_votes_tracking": "1"]): return "set quorum.expected_votes_tracking 1"
    case .options(let options):
      let settings = options.compactMap { key, value in value.map { "\(key)=\($0)" } }
      guard settings.isEmpty else {
        return "quorum set \(settings.sorted().joined(separator: " "))"
      }
      return "unset " + options.keys.sorted().map { "quorum.\($0)" }.joined(separator: " ")
    case .votes(let node, let votes): return "quorum set --votes \(Site.name(of: node))=\(votes)"
    case .addNode(let node):
      let addresses = file.links.sorted { $0.key < $1.key }.map { link, network in
        "--addr \(link)=\(Networks.address(of: node, in: network))"
      }
      let words = ["node add", Site.name(of: node)] + addresses + (isComplete ? ["--start"] : [])
      return words.joined(separator: " ")
    case .removeNode(let node):
      return "node remove \(Site.name(of: node))\(isComplete ? " --stop" : "")"
    case .addLink(let link, let network): return "link add \(link) --network 10.0.\(network).0/24"
    case .moveLink(let link, let network): return "link move \(link) --network 10.0.\(network).0/24"
    case .removeLink(let link): return "link remove \(link)"
    case .addDevice(let device):
      return
        "qdevice \(isComplete ? "setup" : "add") \(device.host) --algorithm \(device.algorithm)"
    case .moveDevice(let host): return "qdevice set --host \(host)"
    case .removeDevice: return "qdevice remove\(isComplete ? " --with-service" : "")"
    }
  }

  /// True if its command takes `--restart` and `--in-steps`, and can need them.
  var mayNeedRestart: Bool {
    switch self {
    case .options, .votes, .moveDevice: true
    default: false
    }
  }

  /// The kind of change, for the tally.
  var name: String {
    switch self {
    case .options(let options): options.keys.min() ?? "options"
    case .votes: "votes"
    case .addNode: "a new node"
    case .removeNode: "a removed node"
    case .addLink: "a new link"
    case .moveLink: "a moved link"
    case .removeLink: "a removed link"
    case .addDevice: "a new device"
    case .moveDevice: "a moved device"
    case .removeDevice: "a removed device"
    }
  }
}
