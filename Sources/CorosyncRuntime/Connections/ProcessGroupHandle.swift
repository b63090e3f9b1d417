#if Runtime
import CCorosync
import CorosyncStore
import Synchronization

/// A connection to the daemon's service for closed process groups, for one group.
struct ProcessGroupHandle: DaemonHandle, ~Copyable {
  /// The number of members that the daemon's answer can hold: its `PROCESSOR_COUNT_MAX`.
  ///
  /// `cpg_membership_get` copies all of them, whatever the size of the buffer.
  private static let memberLimit = 384

  /// The counterpart of ``LibqbHandleTableLock`` for libcpg's own table.
  ///
  /// `cpg_finalize` blocks while corosync synchronizes, which must not hold up other connections.
  private static let tableLock = Mutex(())

  let descriptor: PolledDescriptor
  private let number: UInt64
  private var name = process_group_name()
  private(set) var hasJoined = false

  init(name: String, _ policy: DaemonCallPolicy) throws(RuntimeError) {
    var number: UInt64 = 0
    try policy.run(CallSite(.cpgInitialize)) {
      Self.tableLock.withLock { _ in process_group_initialize(&number) }
    }
    self.number = number
    var file: Int32 = -1
    _ = process_group_fd_get(number, &file)
    descriptor = PolledDescriptor(number: file)
    let bytes = name.utf8.prefix(MemoryLayout.size(ofValue: self.name.value))
    self.name.length = UInt32(bytes.count)
    withUnsafeMutableBytes(of: &self.name.value) { $0.copyBytes(from: bytes) }
  }

  deinit {
    let number = self.number
    _ = Self.tableLock.withLock { _ in process_group_finalize(number) }
  }

  /// Asks to join the group, unless this connection has done so.
  mutating func join(_ policy: DaemonCallPolicy) throws(RuntimeError) {
    if hasJoined { return }
    let number = self.number
    var name = self.name
    try policy.run(CallSite(.cpgJoin)) { process_group_join(number, &name) }
    hasJoined = true
  }

  /// Returns the ids of the nodes on which a process is in the group.
  func nodes(_ policy: DaemonCallPolicy) throws(RuntimeError) -> Set<UInt32> {
    let number = self.number
    var name = self.name
    // A member gets a notice of each change of the group, which would fill the daemon's queue.
    _ = process_group_dispatch(number, CS_DISPATCH_ALL)
    var members = Array(repeating: process_group_member(), count: Self.memberLimit)
    var count = Int32(members.count)
    try policy.run(CallSite(.cpgMembership)) {
      process_group_membership_get(number, &name, &members, &count)
    }
    return Set(members.prefix(max(0, Int(count))).map(\.nodeid))
  }
}
#endif
