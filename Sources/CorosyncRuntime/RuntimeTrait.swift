/// The package trait `Runtime`, without which a build needs no headers of corosync, and can be
/// linked statically.
///
/// Such a build can't connect to corosync, or rely on the C library's lookups of hosts and users.
/// Code that depends on that asks here, and so is compiled in every build. `#if Runtime` stands only
/// around what must not be compiled or linked without the trait.
package enum RuntimeTrait {
  #if Runtime
  package static let isEnabled = true

  /// Returns a new client of this node's corosync; nil without the trait.
  package static func daemon() -> (any DaemonClient)? { CorosyncDaemon() }

  /// Returns a new client of a process group; nil without the trait.
  package static func processGroup(named name: String) -> (any ProcessGroupClient)? {
    ProcessGroup(named: name)
  }
  #else
  package static let isEnabled = false
  package static func daemon() -> (any DaemonClient)? { nil }
  package static func processGroup(named _: String) -> (any ProcessGroupClient)? { nil }
  #endif
}
