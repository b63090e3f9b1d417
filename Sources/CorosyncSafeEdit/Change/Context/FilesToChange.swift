import CorosyncStore

/// The files that a change replaces.
protocol FilesToChange {
  /// Compares all files with a change that was prepared from only one of them.
  func compare(with draft: PreparedEdit) throws(SafeEditError) -> FileComparison

  /// Tells the observer which nodes were reached.
  func announce(_ edit: PreparedEdit)

  /// Lets the nodes check a change; throws their objections.
  func check(_ edit: PreparedEdit) throws(SafeEditError) -> NodeChecks

  /// True if the ``Recheck`` holds on each node that has checked the change for itself.
  func checksOfNodesHold() -> Bool

  /// Records the change and replaces the files; returns nil if another program was faster.
  ///
  /// `recheck` is called after the wait for locks. No file was replaced if this returns nil or throws.
  func write(_ edit: PreparedEdit, after recheck: () throws(SafeEditError) -> Void)
    throws(SafeEditError) -> (any WrittenChange)?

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

  /// True if the observer has stopped ``loadAndVerify()``, and nothing has failed.
  var wasInterrupted: Bool { get }

  /// Makes the cluster run the files; returns the reasons why it does not, or none.
  mutating func loadAndVerify() -> [String]

  /// Closes the change, or leaves it to the user's confirmation; this too can fail on a node.
  mutating func keep() -> EditOutcome

  /// Restores the old content, and makes the cluster run it.
  mutating func rollBack(for reasons: [String]) -> EditOutcome
}
