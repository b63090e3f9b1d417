/// A fact about corosync that can differ between versions.
///
/// Versions before the first change have the ``original`` value. Versions are compared by number.
/// If two release series differ, the value is that of 3.x.
package struct ByRelease<Value: Sendable & Hashable>: Sendable, Hashable {
  /// A change of the fact.
  package struct Change: Sendable, Hashable {
    /// The first version with the new value.
    package let since: Release
    /// The new value.
    package let value: Value
  }

  /// The value before the first change.
  package let original: Value

  private let later: [ValueSinceRelease<Value>]

  /// The changes, oldest first; empty if the fact never changed.
  package var changes: [Change] { later.map { Change(since: $0.since, value: $0.value) } }

  init(_ original: Value, _ later: [ValueSinceRelease<Value>] = []) {
    self.original = original
    self.later = later
  }

  /// The value in a version.
  package subscript(release: Release) -> Value {
    later.last { $0.holds(in: release) }?.value ?? original
  }

  /// All values of the fact, oldest first; a value can occur twice.
  package var values: [Value] { [original] + later.map(\.value) }
}

/// A change of a fact, as the tables of the catalogue have it.
///
/// Unlike ``ByRelease/Change``, it does not require a hashable value. With that requirement, Swift
/// would search all conformances of the program when it makes the first array for each type of
/// value. That search takes as long as reading a file.
struct ValueSinceRelease<Value: Sendable>: Sendable {
  let since: Release
  let value: Value

  /// True if builds that allow traffic without encryption keep the earlier value.
  var isOfDefaultBuild = false

  func holds(in release: Release) -> Bool {
    since <= release && (!isOfDefaultBuild || release.build == .standard)
  }

  /// A change in the default build of 3.2.0.
  static func inDefaultBuild(_ value: Value) -> Self {
    Self(since: .firstWithBuilds, value: value, isOfDefaultBuild: true)
  }

  /// A change in the release `major.minor.patch`.
  static func since(_ major: Int, _ minor: Int, _ patch: Int, _ value: Value) -> Self {
    Self(since: Release(major, minor, patch), value: value)
  }
}

extension ValueSinceRelease: Equatable where Value: Equatable {}
extension ValueSinceRelease: Hashable where Value: Hashable {}
