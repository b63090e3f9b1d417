extension Hazard.ID {
  /// The hazards whose only harm is that nodes without the same change are cut off.
  ///
  /// They harm nobody if all members have the same encryption key and load the change at once.
  public static let harmlessTogether: Set<Hazard.ID> = ["crypto-changed", "encryption-switched-on"]
}
