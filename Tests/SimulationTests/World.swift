import CFiber
import CorosyncStore
import MemoryFiles
import Synchronization
import TestSupport

@testable import CorosyncSafeEdit

/// A moment or a span of simulated time, in microseconds.
typealias Time = Int

extension Time {
  static func milliseconds(_ count: Int) -> Time { count * 1000 }
  static func seconds(_ count: Int) -> Time { count * 1_000_000 }

  init(_ duration: Duration) {
    let (seconds, attoseconds) = duration.components
    self = Int(seconds) * 1_000_000 + Int(attoseconds / 1_000_000_000_000)
  }

  var duration: Duration { .microseconds(self) }
}

/// Machines, their network and all programs on them, of which one runs at a time.
///
/// All programs share one thread, each with its own stack. When a program waits, and sometimes when
/// it makes a call, the seed chooses the one that runs next. If none can run, time jumps to the
/// next event. Every call that touches the world begins with ``step(_:_:)``, so a seed always gives
/// the same run.
final class World: Sendable {
  /// Everything that changes.
  struct State {
    var random: SplitMix64
    var now: Time = 0
    var programs: [Program] = []

    /// The programs that have not ended, in the order of their starts.
    var living: [Int] = []

    /// The program that has the turn.
    var running = 0
    var events: [(time: Time, event: Event)] = []
    var nodes: [Node] = []
    var pipes: [Pipe] = []
    var faults: [Fault.Planned] = []
    var watchers: [Watcher] = []
    var reservations: [Reservation] = []
    var groupMembers: [GroupMember] = []

    let results: KnownResults

    /// The longest time by which a program that polls in vain sleeps too long.
    var oversleep: Time = 0

    /// The change that costs the quorum; nil if the changes of this run are harmless.
    var harm: Harm?

    /// The networks of the links; nil if the run changes no link, and link 0 always works.
    var networks: Networks?

    /// The addresses, cables and services of a broken cluster; nil if the run is not a repair.
    var site: Site?

    /// The watchdog of Proxmox VE; nil on plain clusters.
    var watchdog: Watchdog?

    /// The members and quorums that were lost.
    var losses = LossJudge()

    /// True if one of the faults is a machine that never returns.
    var losesMachine = false

    /// True after the user has typed Ctrl-C.
    var isInterrupted = false

    /// True if two parts of the cluster have had quorum at the same time.
    var hadTwoMajorities = false

    /// True if a node has had two open changes at the same time.
    var hadTwoOpenChanges = false

    /// The schedule whose fault has not struck yet; nil if there is none.
    var awaited: FaultSchedule?

    /// The power failure that has not struck yet; nil if there is none.
    var powerCut: PowerCut?

    /// True if no message and no reload is late by seconds, as in a calm lab.
    var isPunctual = false

    /// This world while it is in use, for programs that start by themselves.
    var world: World?

    /// The number of random values that programs have asked for.
    var randomValues: UInt32 = 0

    /// The number of calls so far.
    var steps = 0

    /// True if there were so many calls that a program must be looping without a pause.
    var isEndless: Bool { steps > 500_000 }

    /// The percentage of calls before which another program may run.
    var switches = 5

    /// The events of the run in words; nil if they are not needed.
    var story: Story?

    /// A hash of all calls, which tells two runs apart.
    var mark: UInt64 = 0xcbf2_9ce4_8422_2325
  }

  /// The event that a program waits for.
  enum Wait {
    case time(Time)
    /// Something to read at an end of a pipe, or this moment.
    case input(pipe: Int, side: Pipe.Side, until: Time)
    /// The end of all other programs, or this moment.
    case quiet(until: Time)

    var end: Time {
      switch self {
      case .time(let end), .input(_, _, let end), .quiet(let end): end
      }
    }
  }

  struct Program {
    let name: String
    let node: Int
    let fiber: Fiber
    var wait: Wait
    /// True if it was killed, so that its calls have no effect.
    var isDead = false
    /// True if it was stopped, and does nothing until it is continued.
    var isStopped = false
    var hasEnded = false
    var files: [CInt] = []
    var calls = 0

    /// The number of its waits since anything has changed that it can see.
    var waitsInVain = 0

    /// The moment at which its wait began, and the time that the wait takes longer than it should.
    var waitStart: Time = 0
    var extraWait: Time = 0
  }

  let state: Mutex<State>

  let results: KnownResults

  init(
    seed: UInt64, nodes: Int, content: [UInt8], tellsStory: Bool,
    results: KnownResults = KnownResults()
  ) {
    fiber_stop_backtraces()
    var state = State(
      random: SplitMix64(seed: seed), results: results, story: tellsStory ? Story() : nil)
    self.results = results
    state.switches = state.random.pick([0, 1, 5, 20, 60])
    state.nodes = (0..<nodes).map { Node(number: $0, content: content) }
    self.state = Mutex(state)
  }
}

// MARK: Whose turn it is

extension World {
  /// Runs a program on the thread of the caller, and returns when it has ended; it has to end last.
  func run<Value>(_ name: String, _ body: (Int) -> Value) -> Value {
    state.withLock { state in
      state.world = self
      state.programs.append(Program(name: name, node: 0, fiber: .ofCaller(), wait: .time(0)))
      state.living.append(0)
    }
    defer {
      state.withLock { state in
        state.world = nil
        for program in state.programs { fiber_free(program.fiber) }
      }
    }
    return body(0)
  }

  /// Starts a program on a node.
  @discardableResult
  func start(
    _ name: String, on node: Int, after delay: Time = 0, _ body: @escaping @Sendable (Int) -> Void
  ) -> Int {
    state.withLock { $0.start(name, on: node, after: delay, body) }
  }

  /// Hands the turn over, and returns when the program has it again.
  func wait(_ program: Int, for wait: Wait, isPolling: Bool = false) {
    let (own, next) = state.withLock { state -> (Fiber, Fiber?) in
      state.programs[program].wait = wait
      state.programs[program].waitStart = state.now
      state.programs[program].extraWait = isPolling ? state.extraWait(of: program) : 0
      let own = state.programs[program].fiber
      guard !state.programs[program].isDead else { return (own, nil) }
      let next = state.next()
      return (own, next == program ? nil : next.map { state.programs[$0].fiber })
    }
    if let next { fiber_switch(own, next) }
  }

  /// Precedes each call of a program: time passes, something may fail, others may run first.
  ///
  /// Returns false if the program is dead, and the call must do nothing.
  func step(_ program: Int, _ call: String) -> Bool {
    let (lives, yields) = state.withLock { state in
      let lives = state.count(program, call)
      return (lives, lives && state.random.chance(state.switches))
    }
    guard yields else { return lives }
    wait(program, for: .time(0))
    return state.withLock { !$0.programs[program].isDead }
  }

  var now: Time { state.withLock { $0.now } }
}

extension World.State {
  @discardableResult
  mutating func start(
    _ name: String, on node: Int, after delay: Time = 0, _ body: @escaping @Sendable (Int) -> Void
  ) -> Int {
    let number = programs.count
    guard let world else { preconditionFailure("the world does not run") }
    let fiber = Fiber.running {
      body(number)
      return world.state.withLock { state in
        state.end(number)
        // The first program ends last, so it can always go on.
        let next = state.next() ?? 0
        return (state.programs[number].fiber, state.programs[next].fiber)
      }
    }
    let name = "\(name) \(number) on \(node + 1)"
    programs.append(World.Program(name: name, node: node, fiber: fiber, wait: .time(now + delay)))
    living.append(number)
    tell("\(name) starts")
    return number
  }

  /// Counts a call, before which something may fail; returns false if the program is dead.
  fileprivate mutating func count(_ program: Int, _ call: String) -> Bool {
    if programs[program].isDead {
      programs[program].calls += 1
      precondition(programs[program].calls < 1_000_000, "a dead program does not end")
      return false
    }
    steps += 1
    if isEndless { kill(program) }
    now += random.number(20...200)
    mark = (mark ^ UInt64(program)) &* 0x100_0000_01b3
    for byte in call.utf8 { mark = (mark ^ UInt64(byte)) &* 0x100_0000_01b3 }
    while let fault = faults.first, fault.step <= steps {
      faults.removeFirst()
      begin(fault.fault, caller: program)
      observeLosses()
      noteChange()
    }
    cutPowerIfDue(before: call)
    return !programs[program].isDead
  }

  /// The program whose turn it is, which may be any that can go on; nil if none ever can.
  mutating func next() -> Int? {
    while true {
      while let (time, event) = events.first, time <= now {
        events.removeFirst()
        observeLosses()
        happen(event)
        observeQuorum()
        observeLosses()
        noteChange()
      }
      var ready = 0
      var count = 0
      var earliest = events.first?.time ?? .max
      for program in living {
        let time = time(of: program)
        if time > now {
          earliest = min(earliest, time)
          continue
        }
        // Each of those that could go on has the same chance.
        count += 1
        if count == 1 || random.number(1...count) == 1 { ready = program }
      }
      if count > 0 {
        running = ready
        return ready
      }
      if earliest == .max { return nil }
      runWatchdog(until: earliest)
      now = earliest
    }
  }

  /// The time at which a program can go on; the end of time if that is unknown.
  private func time(of program: Int) -> Time {
    if programs[program].isDead { return now }
    if programs[program].isStopped { return .max }
    let extra = programs[program].extraWait
    switch programs[program].wait {
    case .time(let time): return time + extra
    case .input(let pipe, let side, let until):
      return min(until + extra, pipes[pipe].arrival(at: side) ?? .max)
    case .quiet(let until): return living.count == 1 ? now : until
    }
  }

  /// Lets each program that sleeps too long wake up when its next poll would have been.
  mutating func noteChange() {
    for program in living {
      programs[program].waitsInVain = 0
      guard programs[program].extraWait > 0 else { continue }
      let interval = max(1, programs[program].wait.end - programs[program].waitStart)
      let missed = (now - programs[program].waitStart) / interval
      programs[program].extraWait = min(programs[program].extraWait, missed * interval)
    }
  }

  /// Returns the time that a program sleeps too long; it doubles while the program polls in vain.
  ///
  /// Most calls would be such polls otherwise. The program misses nothing but the time.
  fileprivate mutating func extraWait(of program: Int) -> Time {
    let count = programs[program].waitsInVain
    programs[program].waitsInVain += 1
    // A guard counts its checks of a stopped program, and does not measure their time.
    guard count > 0, !living.contains(where: { programs[$0].isStopped }) else { return 0 }
    let longest = min(oversleep, .milliseconds(250) << min(count, 10))
    return random.number(longest / 2...longest)
  }

  /// The time on the clock of a node.
  func time(on node: Int) -> UTCTime {
    UTCTime(secondsSince1970: Int64(1_795_234_530 + nodes[node].clockError + now / .seconds(1)))
  }

  /// Returns a time in the usual range, or rarely one up to the longest.
  mutating func delay(_ usual: ClosedRange<Time>, orUpTo longest: Time) -> Time {
    random.number(!isPunctual && random.chance(2) ? 0...longest : usual)
  }

  mutating func schedule(_ event: Event, after delay: Time) {
    let time = now + delay
    let place = events.firstIndex { $0.time > time } ?? events.endIndex
    events.insert((time, event), at: place)
  }

  func tell(_ text: @autoclosure () -> String) {
    guard let story else { return }
    let line = "\(Double(now) / 1_000_000) \(text())"
    story.lines.withLock { $0.append(line) }
  }
}

/// The events of a run in words.
final class Story: Sendable {
  let lines = Mutex<[String]>([])
}
