import CorosyncStore

/// The files that a change replaces.
protocol FilesToChange {
  /// The names of the nodes that have one of the files each; empty for a single file.
  var nodes: [String] { get }

  /// Returns the change as it must be made for all files, of which `draft` has seen only one.
  ///
  /// `isNeeded` is false if all files have its content already.
  func compare(
    with draft: PreparedEdit
  ) throws(SafeEditError) -> (edit: PreparedEdit, isNeeded: Bool)

  /// Throws the objections of the other nodes; returns a warning for each that could not be asked.
  func check(_ edit: PreparedEdit) throws(SafeEditError) -> [String]

  /// Records the change and replaces the files; returns nil if another program was faster.
  ///
  /// No file was replaced if this returns nil or throws.
  func write(_ edit: PreparedEdit) throws(SafeEditError) -> (any WrittenChange)?

  /// Waits until the program that was faster has finished, and keeps the connections for the next
  /// attempt.
  func waitForOtherChange() throws(SafeEditError)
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
