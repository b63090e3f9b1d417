import CorosyncConf

/// The machines that a quorum device needs: all nodes, and the host of corosync-qnetd.
package struct DeviceMachines: Sendable {
  private static let service = ServiceControl("corosync-qdevice")

  /// The nodes, this one first.
  package let nodes: [ReachedMachine]
  package let host: PlainHost

  /// The state of corosync-qdevice on each node before the change, in the order of the nodes.
  private var services: [ServiceControl.State] = []

  package init(nodes: [ReachedMachine], host: PlainHost) { (self.nodes, self.host) = (nodes, host) }
}

// MARK: Before anything is changed

extension DeviceMachines {
  /// A shell function that prints the command that installs a package on the machine.
  private static let installing = """
    missing() {
      for t in apt-get dnf zypper; do
        command -v $t >/dev/null && { echo "missing $t install -y $1"; return; }
      done
      echo "missing install $1"
    }

    """

  /// Checks all machines, and changes nothing on them.
  ///
  /// - Parameters:
  ///   - server: The name or address at which the nodes will reach corosync-qnetd.
  ///   - port: Its TCP port.
  /// - Returns: An objection for each thing that is missing or can't be reached.
  package mutating func objections(to server: String, port: UInt16) -> [Objection] {
    // The connection test needs a time limit, because a firewall may drop packets without an
    // answer.
    let answers = nodes.results(
      of: """
        \(Self.installing)command -v corosync-qdevice-net-certutil >/dev/null || missing corosync-qdevice
        timeout 5 bash -c 'exec 3<>/dev/tcp/$0/$1' \(command: "\(server)") \(port) 2>/dev/null ||
        echo closed
        """)
    let ofNodes = zip(nodes, answers).flatMap { node, answer in
      Self.missing(on: node.label, answer, node.line)
    }
    let ofHost = objectionsOnHost()
    if !ofHost.isEmpty || !ofNodes.isEmpty { return ofNodes + ofHost }
    services = []
    do throws(SafeEditError) {
      for node in nodes { services.append(try node.state(of: Self.service)) }
    } catch {
      return [Objection(message: "\(error)")]
    }
    let closed = zip(nodes, answers).filter { Self.lines($1).contains("closed") }
      .map { escaped($0.0.label) }
    if closed.isEmpty { return [] }
    return [
      Objection(
        message:
          "\(list(closed)) can't reach corosync-qnetd at \(redacted(server)), TCP port \(port)",
        advice: "open that port in the firewalls, or name another one with --port")
    ]
  }

  private static func lines(_ answer: Result<[UInt8], Objection>) -> [String] {
    String(decoding: (try? answer.get()) ?? [], as: UTF8.self).split(separator: "\n")
      .map(String.init)
  }

  /// Returns an objection for each package that a machine lacks, or one if the machine failed.
  ///
  /// `line` turns a command for that machine into the command to type on this one.
  private static func missing(
    on label: String, _ answer: Result<[UInt8], Objection>,
    _ line: (ShellCommand) -> ShellCommand
  ) -> [Objection] {
    if case .failure(let failure) = answer {
      return [failure]
    }
    return lines(answer).filter { $0.hasPrefix("missing ") }.map { text in
      let words = text.split(separator: " ").dropFirst().map(String.init)
      return Objection(
        message: "\(escaped(label)) lacks the package \(escaped(words.last ?? ""))",
        advice: line(ShellCommand(words: words)).description)
    }
  }

  private func objectionsOnHost() -> [Objection] {
    let answer = Result { () throws(Objection) in
      try host.run(
        """
        \(Self.installing)command -v corosync-qnetd-certutil >/dev/null || { missing corosync-qnetd; exit 0; }
        [ -s \(DeviceCertificates.authority) ] || echo uncertified
        corosync-qnetd-tool -s >/dev/null 2>&1 || echo stopped
        """)
    }
    let missing = Self.missing(on: host.label, answer, host.line)
    if !missing.isEmpty { return missing }
    let label = escaped(host.label)
    let lines = Self.lines(answer)
    return [
      lines.contains("uncertified")
        ? Objection(
          message: "corosync-qnetd has no certificates on \(label)",
          advice: host.line("corosync-qnetd-certutil -i").description) : nil,
      lines.contains("stopped")
        ? Objection(
          message: "corosync-qnetd does not run on \(label)",
          advice: host.line("systemctl enable --now corosync-qnetd").description) : nil,
    ].compactMap(\.self)
  }
}

// MARK: corosync-qdevice on the nodes

extension DeviceMachines {
  /// Starts corosync-qdevice on every node, now and whenever the machine starts.
  ///
  /// Pass true for `isNew` if the certificates or settings have changed. The service is then
  /// stopped on all nodes first, because corosync-qnetd refuses a node whose settings differ from
  /// those of another node.
  package func start(anew isNew: Bool) throws(Objection) {
    try Self.perform(.enable, on: nodes)
    if isNew { try Self.perform(.stop, on: nodes) }
    try Self.perform(.start, on: nodes)
  }

  private static func perform(
    _ action: ServiceControl.Action, on nodes: [ReachedMachine]
  ) throws(Objection) {
    if let failure = failures(action, on: nodes).first { throw failure }
  }

  private static func failures(
    _ action: ServiceControl.Action, on nodes: [ReachedMachine]
  ) -> [Objection] {
    nodes.perform(action, service).map {
      Objection(node: $0.machine.label, message: escaped($0.reason))
    }
  }

  /// Stops the services that ``start(anew:)`` has started; returns the failures.
  package func takeBack() -> [Objection] {
    Self.failures(.stop, on: nodes(where: { !$0.isRunning }))
      + Self.failures(.disable, on: nodes(where: { !$0.isEnabled }))
  }

  /// Restarts the services that ran before, with their old certificates and settings; returns the
  /// failures.
  package func restartFormer() -> [Objection] {
    Self.failures(.restart, on: nodes(where: \.isRunning))
  }

  /// Returns the nodes whose service met a condition before the change.
  private func nodes(where condition: (ServiceControl.State) -> Bool) -> [ReachedMachine] {
    zip(nodes, services).filter { condition($1) }.map { $0.0 }
  }

  /// Stops and disables corosync-qdevice on the nodes, and removes its certificates; returns the
  /// failures.
  package static func remove(from nodes: [ReachedMachine]) -> [Objection] {
    failures(.stop, on: nodes) + failures(.disable, on: nodes)
      + nodes.results(of: DeviceCertificates.removal).failures
  }

  /// Waits until votequorum counts the device's votes on every node; throws the reason if a node
  /// does not.
  package func awaitVotes(within limit: Duration) throws(Objection) {
    // "A" tells that the device of a node reports, and "V" that it votes.
    try nodes.run(
      """
      i=0
      until corosync-quorumtool -s 2>/dev/null | grep -q " A,V,.*(local)"; do
        i=$((i + 1))
        [ $i -lt \(limit.components.seconds * 5) ] || {
          s=$(corosync-qdevice-tool -s 2>&1 | sed -n "s/^State:[[:space:]]*//p")
          echo "the device does not vote: ${s:-corosync-qdevice does not run}"
          exit 1
        }
        sleep 0.2
      done
      """, within: limit * 2 + .seconds(10))
  }
}
