extension KnetConversionBuilder {
  /// Gives every node the name and id that knet needs, or writes a node list if the file has none.
  ///
  /// Returns the number of links.
  mutating func convertNodes(_ interfaces: PreKnetInterfaceSections, _ operation: ConvertToKnet)
    -> Int
  {
    let hasNodeList = !configuration.nodes.isEmpty
    let nodes: [NodeBeingConverted]
    if hasNodeList {
      if !operation.nodes.isEmpty {
        refuse("the file already has a nodelist", advising: .omitNodes)
      }
      nodes = configuration.nodes.map { NodeBeingConverted($0) }
    } else {
      nodes = nodesForNewList(interfaces, operation.nodes)
    }
    nodeCount = nodes.count
    let links = Set(nodes.flatMap(\.addresses.keys)).sorted()
    check(nodes, links, interfaces)

    var unusedNames = Dictionary(
      keepingFirst: operation.names.map { (ComparableAddress($0.key), $0.value) })
    let completed = addNamesAndIDs(to: nodes, links, taking: &unusedNames)
    for address in unusedNames.keys.map(\.text).sorted() {
      refuse("no node has the address \"\(address)\", for which a name was given")
    }
    guard obstacles.isEmpty else { return links.count }

    if hasNodeList {
      for (old, new) in zip(nodes, completed) { write(new, over: old) }
    } else {
      writeList(completed)
    }
    return links.count
  }

  /// Returns the nodes of a file without a node list: the `given` ones, or else those in
  /// the `member` sections.
  private mutating func nodesForNewList(
    _ interfaces: PreKnetInterfaceSections, _ given: [NewNode]
  ) -> [NodeBeingConverted] {
    guard !given.isEmpty else {
      if interfaces.members.isEmpty {
        refuse(
          "the file does not list its nodes, which used multicast discovery",
          advising: .listMulticastNodes)
      }
      // Without members the result is empty, so that there is no second refusal.
      if let nodes = NodeBeingConverted.pairing(interfaces.members) { return nodes }
      refuse(
        "the \"member\" sections don't say which ring addresses belong to the same node",
        advising: .pairRingAddresses)
      return []
    }
    let nodes = given.map { NodeBeingConverted($0) }
    for member in interfaces.members(outside: nodes) {
      refuse("member \(quoted(member)) matches none of the specified nodes")
    }
    return nodes
  }

  /// Reports addresses that are missing or invalid, and rings and members that belong to no node.
  private mutating func check(
    _ nodes: [NodeBeingConverted], _ links: [LinkNumber], _ interfaces: PreKnetInterfaceSections
  ) {
    for node in nodes {
      for link in links where node.addresses[link] == nil {
        refuse("\(node.label) has no address on link \(link)")
      }
      for (link, address) in node.addresses.sorted(by: { $0.key < $1.key })
      where IPAddress(address) == nil && !HostNameValidator.isPlausible(address) {
        refuse(
          "\(quoted(address)) of \(node.label) on link \(link) is neither an IP address nor a host "
            + "name")
      }
    }
    guard !nodes.isEmpty else { return }
    for (link, line) in interfaces.openLines.sorted(by: { $0.key < $1.key })
    where !links.contains(link) {
      refuse(
        "\(place(line)): no node has an address on ring \(link); give every node \"ring\(link)_addr\" "
          + "or remove the section")
    }
    // For a file without a node list, `nodesForNewList` has checked the members.
    if configuration.nodes.isEmpty { return }
    // Corosync uses the node list instead of the members, so these members would be lost.
    for member in interfaces.members(outside: nodes) {
      refuse("member \(quoted(member)) matches no node in the nodelist")
    }
  }

  /// Returns the nodes with ids for knet and with their names, which are removed from `names`.
  ///
  /// Reports a missing name that is needed.
  private mutating func addNamesAndIDs(
    to nodes: [NodeBeingConverted], _ links: [LinkNumber],
    taking names: inout [ComparableAddress: String]
  ) -> [NodeBeingConverted] {
    refuseRepeatedIDs(nodes)
    var numbering = NodeIDAllocator(used: nodes.compactMap(\.idForKnet))
    var completed: [NodeBeingConverted] = []
    for var node in nodes {
      giveName(to: &node, from: &names)
      if node.name == nil, links.count > 1 {
        refuse(
          "\(node.label) has no name, which is required with multiple links", advising: .giveName)
      }
      if node.idForKnet == nil { node.id = numbering.take() }
      completed.append(node)
    }
    refuseRepeatedNames(completed)
    return completed
  }

  /// Names a node as `names` says for one of its addresses, and removes its addresses from `names`.
  private mutating func giveName(
    to node: inout NodeBeingConverted, from names: inout [ComparableAddress: String]
  ) {
    for (_, address) in node.addresses.sorted(by: { $0.key < $1.key }) {
      guard let given = names.removeValue(forKey: ComparableAddress(address)) else { continue }
      if let name = node.name, name != given {
        refuse("node \(quoted(name)) was given a different name, \"\(given)\"")
      }
      if node.name == nil { node.name = given }
      if !HostNameValidator.isPlausible(given) { refuse("\"\(given)\" is not a valid host name") }
    }
  }

  /// Reports names that several nodes would have.
  ///
  /// A name that was already repeated before the conversion is not reported here; a rule finds it.
  private mutating func refuseRepeatedNames(_ nodes: [NodeBeingConverted]) {
    let namesInFile = configuration.nodes.compactMap(\.name?.value)
    let owners = Dictionary(grouping: nodes.filter { $0.name != nil }) { $0.name ?? "" }
    for (name, nodes) in owners.sorted(by: { $0.key < $1.key }) where nodes.count > 1 {
      let countInFile = namesInFile.count { $0 == name }
      guard nodes.count > countInFile else { continue }
      refuse("\(counted(nodes.count, "node")) would have the same name, \(quoted(name))")
    }
  }

  private mutating func refuseRepeatedIDs(_ nodes: [NodeBeingConverted]) {
    let owners = Dictionary(grouping: nodes.filter { $0.id != nil }) { $0.id?.rawValue ?? 0 }
    for (id, nodes) in owners.sorted(by: { $0.key < $1.key }) where nodes.count > 1 {
      refuse("\(nodes.map(\.label).joined(separator: " and ")) have the same nodeid, \(id)")
    }
  }

  /// Writes the name and the id that a node of the file has got.
  private mutating func write(_ new: NodeBeingConverted, over old: NodeBeingConverted) {
    let sections = old.position.flatMap { configuration.nodeSections[$0] } ?? []
    guard let section = sections.last else { return }
    var added: [KeyValue] = []
    let nodeIDLine = sections.compactMap { self.line(of: "nodeid", inSection: $0) }.last
    let open = document.sections[section].openLine
    if let name = new.name, old.name == nil {
      added.append(("name", name))
      note("added \"name: \(name)\" to \(old.label)", at: open, "as specified")
    }
    if let id = new.id, id != old.id {
      let reason =
        "knet requires a nodeid from 1 to 65535 for every node; this is the lowest free one"
      if let nodeIDLine {
        set(line: nodeIDLine, to: "\(id)", reason)
      } else {
        added.append(("nodeid", "\(id)"))
        note("added \"nodeid: \(id)\" to \(old.label)", at: open, reason)
      }
    }
    if !added.isEmpty { insert(added, inSection: section) }
  }

  /// Adds a node list behind the section `totem`, or fills an empty one.
  private mutating func writeList(_ nodes: [NodeBeingConverted]) {
    guard !nodes.isEmpty else { return }
    note(
      "added a nodelist with \(counted(nodes.count, "node")), numbered from 1", at: nil,
      "knet requires it to find the nodes; they are numbered in file order")
    let step = document.indentationStep
    let lineEnd = document.lineEnd
    var list: [UInt8] = []
    for node in nodes {
      let addresses: [KeyValue] =
        node.addresses.sorted { $0.key < $1.key }.map { ($0.addressKey, $1) }
      let keys =
        given([("name", node.name), ("nodeid", node.id.map { "\($0)" })]) + addresses
      do {
        let lines = try NewSection("node", keys).lines(step, step: step, lineEnd)
        if !list.isEmpty { list += lineEnd }
        list += lines
      } catch {
        refuse("\(error)")
      }
    }
    if let section = index.sections("nodelist").last {
      add(InsertionPoint(atEndOfSection: section, of: document).insert(list))
    } else {
      let totem = index.sections("totem").last.flatMap { document.sections[$0].closeLine }
      let lines = lineEnd + Array("nodelist {".utf8) + lineEnd + list + [.closeBrace] + lineEnd
      add(InsertionPoint(behind: totem, in: document).insert(lines))
    }
  }
}
