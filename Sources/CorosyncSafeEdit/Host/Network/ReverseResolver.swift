import CorosyncConf
import CorosyncStore
import Synchronization

/// Calls getnameinfo(3) with a time limit, and remembers the results.
final class ReverseResolver: Sendable {
  private let known = Mutex<[IPAddress: ReverseLookup]>([:])
  private let timeLimit: Duration

  init(timeLimit: Duration) { self.timeLimit = timeLimit }

  /// Looks up addresses at the same time; returns the results in their order.
  func lookups(of addresses: [IPAddress]) -> [ReverseLookup] {
    stride(from: 0, to: addresses.count, by: Resolver.lookupsAtOnce).flatMap { start in
      let pending = addresses.dropFirst(start).prefix(Resolver.lookupsAtOnce).map { address in
        BackgroundResult(onThread: true) { self.lookUp(address) }
      }
      return pending.map(\.value)
    }
  }

  private func lookUp(_ address: IPAddress) -> ReverseLookup {
    if let lookup = known.withLock({ $0[address] }) { return lookup }
    let finished = TimeLimitedCall.run(within: timeLimit) {
      let start = ContinuousClock.now
      let name = NameService.name(of: address)
      return ReverseLookup(finding: name, after: ContinuousClock.now - start)
    }
    let lookup = finished ?? ReverseLookup(finding: nil, after: timeLimit)
    known.withLock { $0[address] = lookup }
    return lookup
  }
}
