/// The direction in which to resume an interrupted series of changes.
public enum SeriesDirection: Sendable {
  /// Apply the remaining steps.
  case onward
  /// Roll back the applied steps, starting with the last one.
  case back
  /// Close the record of the series and leave the file as it is.
  case stay
}
