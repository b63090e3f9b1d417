#if Runtime
import CorosyncStore
import Synchronization

/// The connections of one thread, each opened when it is first needed.
///
/// A connection is taken out of its property while it is used, and put back only after a success.
/// So after an error the next operation opens a new connection. A connection whose daemon has ended
/// is replaced before it is used.
struct ThreadConnections: ~Copyable {
  private var configuration: CmapHandle?
  private var statistics: CmapHandle?
  private var cfg: CfgOrVotequorumHandle?
  private var votequorum: CfgOrVotequorumHandle?
  /// The connection with the trackers of a watch; it is never replaced.
  private var watching: CmapHandle?
  private var group: ProcessGroupHandle?

  init() {}

  mutating func withCmap<Value>(
    _ map: CmapMap, _ policy: DaemonCallPolicy,
    _ body: (inout CmapHandle) throws(RuntimeError) -> Value
  ) throws(RuntimeError) -> Value {
    switch map {
    case .configuration: try Self.use(&configuration, or: CmapHandle(map, policy), body)
    case .statistics: try Self.use(&statistics, or: CmapHandle(map, policy), body)
    }
  }

  mutating func withCfg<Value>(
    _ policy: DaemonCallPolicy, _ body: (UInt64) throws(RuntimeError) -> Value
  ) throws(RuntimeError) -> Value {
    try Self.use(&cfg, or: .cfg(policy)) { (service) throws(RuntimeError) in
      try body(service.number)
    }
  }

  mutating func withVotequorum<Value>(
    _ policy: DaemonCallPolicy, _ body: (UInt64) throws(RuntimeError) -> Value
  ) throws(RuntimeError) -> Value {
    try Self.use(&votequorum, or: .votequorum(policy)) { (service) throws(RuntimeError) in
      try body(service.number)
    }
  }

  /// Runs `body` with the connection to a process group.
  ///
  /// The connection is kept after an error too, because the process leaves the group with it.
  mutating func withGroup<Value>(
    named name: String, _ policy: DaemonCallPolicy,
    _ body: (inout ProcessGroupHandle) throws(RuntimeError) -> Value
  ) throws(RuntimeError) -> Value {
    var handle = try Self.usable(group.take()) { () throws(RuntimeError) in
      try ProcessGroupHandle(name: name, policy)
    }
    let result: Result<Value, RuntimeError>
    do {
      result = .success(try body(&handle))
    } catch {
      result = .failure(error)
    }
    group = consume handle
    return try result.get()
  }

  /// Closes the connection to a process group if the process has joined the group with it.
  mutating func leaveGroup() {
    guard let handle = group.take() else { return }
    if !handle.hasJoined { group = consume handle }
  }

  /// Runs `body` with the connection in `place`, or with a `new` one; keeps it only after a
  /// success.
  private static func use<Handle: DaemonHandle & ~Copyable, Value>(
    _ place: inout Handle?, or new: @autoclosure () throws(RuntimeError) -> Handle,
    _ body: (inout Handle) throws(RuntimeError) -> Value
  ) throws(RuntimeError) -> Value {
    var handle = try usable(place.take(), or: new)
    let value = try body(&handle)
    place = consume handle
    return value
  }

  private static func usable<Handle: DaemonHandle & ~Copyable>(
    _ kept: consuming Handle?, or new: () throws(RuntimeError) -> Handle
  ) throws(RuntimeError) -> Handle {
    if let kept, kept.descriptor.isConnected { return kept }
    return try new()
  }

  /// Opens the connection for a watch, and runs `body` to add trackers to it.
  mutating func startWatching(
    _ map: CmapMap, _ policy: DaemonCallPolicy,
    _ body: (inout CmapHandle) throws(RuntimeError) -> Void
  ) throws(RuntimeError) {
    var handle = try CmapHandle(map, policy)
    try body(&handle)
    watching = consume handle
  }

  /// Runs `body` with the connection of the watch; throws if the connection was lost.
  mutating func withWatch<Value>(
    _ body: (inout CmapHandle) throws(RuntimeError) -> Value
  ) throws(RuntimeError) -> Value {
    guard var handle = watching.take() else {
      throw .callFailed(CallSite(.cmapDispatch), .library)
    }
    let value = try body(&handle)
    watching = consume handle
    return value
  }
}

/// A connection that a ``ThreadConnections`` keeps.
protocol DaemonHandle: ~Copyable {
  var descriptor: PolledDescriptor { get }
}

/// Allows one thread at a time to open or close connections, or to add trackers to them.
///
/// If two threads ask at the same moment, libqb's tables of handles (`qb_hdb_handle_create`) give
/// both threads the same slot, and one of two trackers never reports anything. And `cmap_finalize`
/// goes through the table with a cursor that all threads share.
enum LibqbHandleTableLock {
  private static let gate = Mutex(())

  static func pass<Value>(_ body: () -> Value) -> Value { gate.withLock { _ in body() } }
}
#endif
