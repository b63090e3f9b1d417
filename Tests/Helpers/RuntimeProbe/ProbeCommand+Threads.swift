#if Runtime
import CorosyncConf
import CorosyncRuntime
import Dispatch
import Synchronization

extension ProbeCommand {
  /// Opens, watches and closes connections on many threads at once, each with its own key.
  func hammer() throws {
    let failures = Mutex<[RuntimeError]>([])
    let shared = daemon
    let threads = DispatchGroup()
    // Each waiting queue keeps its own thread, however few processors there are. All numbers have
    // the same length, because a watch also reports keys that only begin with its own.
    for index in 100..<164 {
      DispatchQueue(label: "hammer \(index)").async(group: threads) {
        let key: CmapKey = "probe.hammer.\(index)"
        do throws(RuntimeError) {
          // The watch would not report a key that is set to the value it already has.
          try shared.delete(key, within: .seconds(20))
          for round in 0..<8 {
            let own = CorosyncDaemon()
            // With many trackers at once it is likely that a message is lost, if that is possible
            // at all.
            let prefixes = [String](repeating: "\(key)", count: 16)
            let watch = try CmapWatch(prefixes: prefixes, within: .seconds(20))
            try own.set(key, to: .uint32(UInt32(round + 1)), within: .seconds(20))
            var told: [CmapKey] = []
            while told.count < prefixes.count {
              let changes = try watch.next(within: .seconds(20))
              if changes.isEmpty { break }
              told += changes.map(\.key)
            }
            let value = try shared.value(of: key, within: .seconds(20))
            guard told == prefixes.map({ _ in key }), value == .uint32(UInt32(round + 1)) else {
              throw .unexpectedAnswer(CallSite(.cmapGet, .key(key)))
            }
          }
          try shared.delete(key, within: .seconds(20))
        } catch {
          failures.withLock { $0.append(error) }
        }
      }
    }
    threads.wait()
    let found = failures.withLock { $0 }
    print("failures \(found.count)")
    for failure in found { print(failure) }
  }
}
#endif
