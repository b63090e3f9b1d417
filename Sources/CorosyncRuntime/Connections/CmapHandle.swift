#if Runtime
import CCorosync
import CorosyncConf
import CorosyncStore

/// A connection to one of the daemon's maps.
struct CmapHandle: DaemonHandle, ~Copyable {
  /// The open connection; despite its name, this type holds one of cmap as well.
  private let service: CfgOrVotequorumHandle
  /// The changes that the daemon has reported; alive until the handle is closed.
  private let log = ChangeLog()
  private var buffer = [UInt8](repeating: 0, count: 512)

  var handle: cmap_handle_t { service.number }
  var descriptor: PolledDescriptor { service.descriptor }

  init(_ map: CmapMap, _ policy: DaemonCallPolicy) throws(RuntimeError) {
    service = try CfgOrVotequorumHandle(
      .cmapInitialize, policy,
      open: { handle in
        // Choosing the default map would cost a round trip and change nothing.
        guard map != .configuration else { return cmap_initialize(&handle) }
        let code = cmap_initialize_map(&handle, cmap_map_t(rawValue: map.rawValue))
        // The connection is open even if choosing the map failed.
        if code != CS_OK { cmap_finalize(handle) }
        return code
      }, descriptor: { cmap_fd_get($0, &$1) }, close: cmap_finalize)
  }

  /// Reads a key; returns nil if there is no such key.
  ///
  /// This takes one round trip if the value fits into the buffer or has the expected length.
  mutating func value(
    of key: CmapKey, expecting length: Int = 0, _ policy: DaemonCallPolicy
  ) throws(RuntimeError) -> CmapValue? {
    let site = CallSite(.cmapGet, .key(key))
    reserve(length)
    // A value can grow between the calls for its length and for its content, so both are repeated.
    let mostAttempts = 8
    for _ in 0..<mostAttempts {
      var count = buffer.count
      var type = CMAP_VALUETYPE_INT8
      let code = try policy.attempt(site) {
        // The call may be repeated, and each one overwrites `count`.
        count = buffer.count
        return cmap_get(handle, key.description, &buffer, &count, &type)
      }
      switch code {
      case .ok: return try decode(count, type, site)
      case .notExist: return nil
      // The buffer is too small.
      case .invalidParameter: break
      default: throw .callFailed(site, code)
      }
      // Without a buffer, the call only returns the length of the value.
      var needed = 0
      let exists = try policy.run(site, tolerating: .notExist) {
        cmap_get(handle, key.description, nil, &needed, nil)
      }
      guard exists else { return nil }
      reserve(needed)
    }
    throw .callFailed(site, .invalidParameter)
  }

  private mutating func reserve(_ length: Int) {
    guard length > buffer.count else { return }
    buffer = [UInt8](repeating: 0, count: length)
  }

  private func decode(
    _ count: Int, _ type: cmap_value_types_t, _ site: CallSite
  ) throws(RuntimeError) -> CmapValue {
    let value = buffer.withUnsafeBytes { bytes in
      CmapValue(type: type, bytes: UnsafeRawBufferPointer(rebasing: bytes.prefix(count)))
    }
    guard let value else { throw .unexpectedAnswer(site) }
    return value
  }

  /// Reads all keys that start with `prefix`, in the order of the keys.
  ///
  /// This takes two round trips for each key. Keys that are deleted meanwhile are left out.
  mutating func entries(
    _ prefix: String?, _ policy: DaemonCallPolicy
  ) throws(RuntimeError) -> [CmapEntry] {
    let site = CallSite(.cmapIterate, .prefix(prefix))
    let handle = handle
    var iteration: cmap_iter_handle_t = 0
    try policy.run(site) { cmap_iter_init(handle, prefix, &iteration) }
    defer { cmap_iter_finalize(handle, iteration) }
    var entries: [CmapEntry] = []
    while let (key, length) = try nextKey(iteration, site, policy) {
      guard let value = try value(of: key, expecting: length, policy) else { continue }
      entries.append(CmapEntry(key: key, value: value))
    }
    entries.sort { $0.key < $1.key }
    return entries
  }

  private func nextKey(
    _ iteration: cmap_iter_handle_t, _ site: CallSite, _ policy: DaemonCallPolicy
  ) throws(RuntimeError) -> (key: CmapKey, length: Int)? {
    var name = [CChar](repeating: 0, count: Int(CMAP_KEYNAME_MAXLEN) + 1)
    var length = 0
    var type = CMAP_VALUETYPE_INT8
    // `CS_ERR_NO_SECTIONS` marks the end of the iteration.
    let exists = try policy.run(site, tolerating: .noSections) {
      cmap_iter_next(handle, iteration, &name, &length, &type)
    }
    guard exists else { return nil }
    let bytes = name.prefix { $0 != 0 }.map { UInt8(bitPattern: $0) }
    guard let key = CmapKey(bytes: bytes) else { throw .unexpectedAnswer(site) }
    return (key, length)
  }

  func track(_ prefix: String, _ policy: DaemonCallPolicy) throws(RuntimeError) {
    let kinds = CMAP_TRACK_ADD | CMAP_TRACK_MODIFY | CMAP_TRACK_DELETE | CMAP_TRACK_PREFIX
    var tracker: cmap_track_handle_t = 0
    // The log outlives the tracker, because this handle owns the log and ends all trackers on
    // closing.
    let receiver = Unmanaged.passUnretained(log).toOpaque()
    try policy.run(CallSite(.cmapTrack, .prefix(prefix))) {
      LibqbHandleTableLock.pass {
        cmap_track_add(handle, prefix, kinds, Self.logChange, receiver, &tracker)
      }
    }
  }

  /// Waits for changes and returns them; empty if there are none by `end`.
  func nextChanges(
    until end: ContinuousClock.Instant, _ policy: DaemonCallPolicy
  ) throws(RuntimeError) -> [CmapChange] {
    while descriptor.waitForInput(until: end) {
      let site = CallSite(.cmapDispatch)
      // This calls `logChange` for each change that has arrived.
      try policy.run(site) { cmap_dispatch(handle, CS_DISPATCH_ALL) }
      defer { log.changes = [] }
      if !log.changes.isEmpty { return log.changes }
      guard descriptor.isConnected else { throw .callFailed(site, .library) }
    }
    return []
  }

  /// The callback of the trackers; its last argument is the ``ChangeLog``.
  private static let logChange: cmap_notify_fn_t = { _, _, _, name, new, old, log in
    guard let name, let log else { return }
    let bytes = UnsafeRawBufferPointer(start: name, count: strlen(name))
    guard let key = CmapKey(bytes: bytes) else { return }
    let change = CmapChange(key: key, old: CmapValue(notified: old), new: CmapValue(notified: new))
    Unmanaged<ChangeLog>.fromOpaque(log).takeUnretainedValue().changes.append(change)
  }

  private final class ChangeLog {
    var changes: [CmapChange] = []
  }
}
#endif
