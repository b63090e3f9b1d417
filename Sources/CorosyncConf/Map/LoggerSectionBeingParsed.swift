/// The values of an open `logger_subsys` or `logging_daemon` section, which are stored at its
/// closing brace.
struct LoggerSectionBeingParsed {
  /// A key, without the path of its section, and its value.
  struct KeyAndValue {
    let key: [UInt8]
    let value: [UInt8]
    let origin: Projection.Origin
    /// True if the daemon freed the item at an earlier closing brace.
    var isFreed = false
  }

  var name: KeyAndValue?
  var subsystem: KeyAndValue?
  var items: [KeyAndValue] = []
  private var itemsAreFreed = false

  /// True if the daemon would use freed memory at the next closing brace.
  var isFreed: Bool {
    if let name, name.isFreed { return true }
    if let subsystem, subsystem.isFreed { return true }
    return itemsAreFreed
  }

  /// Removes everything, as the daemon does at the start of a section.
  mutating func begin() { self = LoggerSectionBeingParsed() }

  /// Marks everything as freed, as the daemon does at a closing brace.
  ///
  /// This matters up to 3.1.9, where the closing brace of a subsection frees the values before the
  /// section ends.
  mutating func free() {
    name?.isFreed = true
    subsystem?.isFreed = true
    itemsAreFreed = itemsAreFreed || !items.isEmpty
    items = []
  }
}
