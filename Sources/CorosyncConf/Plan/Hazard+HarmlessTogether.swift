extension Hazard.ID {
  /// The hazards that only cut off nodes without the same change.
  ///
  /// They harm nobody if all members have the same key and load the change at once.
  public static let harmlessTogether: Set<Hazard.ID> = ["crypto-changed", "encryption-switched-on"]
}
