#if Runtime
import Synchronization

/// The state that the caller of an operation shares with the thread that runs it.
///
/// No call is started after the caller has given up, and the caller can find out which call was
/// under way.
final class DaemonCallProgress: Sendable {
  /// The progress of an operation.
  struct CallSiteAndFlags {
    var site: CallSite?
    /// True if this call is under way or was answered with anything but "try again".
    var wasSent = false
    fileprivate var isAbandoned = false
  }

  private let progress = Mutex(CallSiteAndFlags())

  var isAbandoned: Bool { progress.withLock { $0.isAbandoned } }

  /// Records that `site` is about to be called; returns false if the caller has given up.
  func begin(_ site: CallSite) -> Bool {
    progress.withLock { progress in
      guard !progress.isAbandoned else { return false }
      progress.site = site
      progress.wasSent = true
      return true
    }
  }

  /// Records that the daemon refused the last call because it was busy.
  func wasTurnedAway() {
    progress.withLock { $0.wasSent = false }
  }

  /// Gives up: no call is started from now on.
  func abandon() -> CallSiteAndFlags {
    progress.withLock { progress in
      progress.isAbandoned = true
      return progress
    }
  }
}
#endif
