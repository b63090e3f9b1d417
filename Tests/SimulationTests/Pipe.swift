import TestSupport

/// The connection between a program and one that it started, by pipes or by ssh.
struct Pipe {
  enum Side: Int {
    case asking
    case answering

    var other: Side { self == .asking ? .answering : .asking }
  }

  /// The bytes that one side has sent and the other has not read.
  struct Flow {
    var parts: [(time: Time, bytes: [UInt8])] = []

    /// The time at which the reader sees that nothing more comes.
    var end: Time?

    /// The time at which the reader's own ssh gave the connection up.
    var abortion: Time?
  }

  /// The programs at both ends, by side, and their nodes.
  let programs: [Int]
  let nodes: [Int]
  var isRemote: Bool { nodes[0] != nodes[1] }

  /// By the side that reads.
  var flows = [Flow(), Flow()]

  /// Nothing arrives, not even the end.
  var isHeld = false

  /// The other machine has lost its power, and knows nothing of the connection any more.
  var isForgotten = false

  /// The time at which a side can read something, or sees the end.
  func arrival(at side: Side) -> Time? {
    let flow = flows[side.rawValue]
    if let abortion = flow.abortion { return abortion }
    return isHeld ? nil : flow.parts.first.map { min($0.time, flow.end ?? .max) } ?? flow.end
  }
}

extension World.State {
  mutating func openPipe(from asking: Int, to answering: Int) -> Int {
    pipes.append(
      Pipe(
        programs: [asking, answering],
        nodes: [programs[asking].node, programs[answering].node]))
    return pipes.count - 1
  }

  /// Sends bytes; returns false if the other side is known to be gone.
  mutating func write(_ bytes: [UInt8], to pipe: Int, from side: Pipe.Side) -> Bool {
    let reader = side.other.rawValue
    noteChange()
    observe(bytes, sentTo: pipes[pipe].nodes[reader])
    observeRequest(in: bytes)
    guard pipes[pipe].flows[side.rawValue].abortion == nil,
      pipes[pipe].isHeld || pipes[pipe].flows[reader].end == nil
    else { return false }
    let latency =
      holdsBack(bytes, for: pipes[pipe].programs[reader])
      ?? delay(50...3000, orUpTo: .seconds(3))
    let earliest = pipes[pipe].flows[reader].parts.last?.time ?? 0
    pipes[pipe].flows[reader].parts.append((max(now + latency, earliest), bytes))
    return true
  }

  /// All that has arrived; empty at the end.
  mutating func read(_ pipe: Int, _ side: Pipe.Side) -> [UInt8] {
    let flow = pipes[pipe].flows[side.rawValue]
    guard !pipes[pipe].isHeld, flow.abortion == nil else { return [] }
    let count = flow.parts.prefix { $0.time <= now }.count
    pipes[pipe].flows[side.rawValue].parts.removeFirst(count)
    return count == 1 ? flow.parts[0].bytes : flow.parts.prefix(count).flatMap(\.bytes)
  }

  /// One side closes its end: the other one reads what was sent, and then the end.
  mutating func closePipe(_ pipe: Int, _ side: Pipe.Side) {
    end(pipe, seenBy: side.other)
    end(pipe, seenBy: side)
  }

  private mutating func end(_ pipe: Int, seenBy side: Pipe.Side) {
    guard pipes[pipe].flows[side.rawValue].end == nil else { return }
    let last = pipes[pipe].flows[side.rawValue].parts.last?.time ?? now
    pipes[pipe].flows[side.rawValue].end = max(now, last) + random.number(50...10_000)
  }

  /// The connection is gone: of the last message only a part arrives.
  mutating func breakPipe(_ pipe: Int) {
    tell("the connection of \(programs[pipes[pipe].programs[1]].name) breaks")
    for side in [Pipe.Side.asking, .answering] {
      if let last = pipes[pipe].flows[side.rawValue].parts.popLast() {
        let part = Array(last.bytes.prefix(random.number(0...last.bytes.count)))
        if !part.isEmpty { pipes[pipe].flows[side.rawValue].parts.append((last.time, part)) }
      }
      end(pipe, seenBy: side)
    }
  }

  /// The network is gone: ssh notices that after some seconds, and sshd not before it is back.
  mutating func holdPipe(_ pipe: Int) {
    guard pipes[pipe].isRemote, !pipes[pipe].isHeld else { return }
    pipes[pipe].isHeld = true
    schedule(.giveUp(pipe: pipe), after: random.number(.seconds(6)...(.seconds(10))))
  }

  mutating func giveUp(_ pipe: Int) {
    guard pipes[pipe].isHeld else { return }
    pipes[pipe].flows[Pipe.Side.asking.rawValue].abortion = now
    end(pipe, seenBy: .answering)
  }

  mutating func releasePipe(_ pipe: Int) {
    if !pipes[pipe].isForgotten { pipes[pipe].isHeld = false }
  }
}
