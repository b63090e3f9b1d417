import CorosyncStore

/// The files that a change replaces.
protocol FilesToChange {
  /// The names of the nodes that have one of the files each; empty for a single file.
  var nodes: [String] { get }

  /// Compares all files with a change that was prepared from only one of them.
  func compare(with draft: PreparedEdit) throws(SafeEditError) -> FileComparison

  /// Tells the observer which nodes were reached.
  func announce(_ edit: PreparedEdit)

  /// Throws the objections of the other nodes; returns warnings about what could not be checked.
  ///
  /// The change gets the reports of its new links.
  func check(_ edit: inout PreparedEdit) throws(SafeEditError) -> [String]

  /// Records the change and replaces the files; returns nil if another program was faster.
  ///
  /// No file was replaced if this returns nil or throws.
  func write(_ edit: PreparedEdit) throws(SafeEditError) -> (any WrittenChange)?

  /// Waits until the program that was faster has finished, and keeps the connections for the next
  /// attempt.
  func waitForOtherChange() throws(SafeEditError)
}

/// What the other nodes' files and records mean for a change.
indirect enum FileComparison {
  /// The change can be made as it was prepared.
  case asExpected

  /// Other nodes have other files than this one.
  case different([DifferentFile])

  /// All files have the content already.
  case unchanged(PreparedEdit)

  /// The change had to be prepared again, and may have objections now.
  case revised(PreparedEdit)
}

/// A change that has replaced files; it must be kept or rolled back.
protocol WrittenChange {
  var id: EntryID { get }

  /// The reasons why some of the files were not replaced; empty if all were.
  var writeFailures: [String] { get }

  /// Makes the cluster run the files; returns the reasons why it does not, or none.
  mutating func loadAndVerify() -> [String]

  /// Closes the change, or leaves it to the user's confirmation; this too can fail on a node.
  mutating func keep() -> EditOutcome

  /// Restores the old content, and makes the cluster run it.
  mutating func rollBack(for reasons: [String]) -> EditOutcome
}
