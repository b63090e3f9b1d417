/// The version of a CIB on disk.
///
/// When nodes meet, the CIB with the highest one replaces all others.
struct CIBVersion: Codable, Hashable, Comparable, Sendable, CustomStringConvertible {
  let adminEpoch: UInt64
  let epoch: UInt64

  /// Reads the element `cib`; a missing number counts as 0.
  init(_ element: PacemakerXMLElement) {
    adminEpoch = element["admin_epoch"].flatMap { UInt64($0) } ?? 0
    epoch = element["epoch"].flatMap { UInt64($0) } ?? 0
  }

  var description: String {
    adminEpoch == 0 ? "epoch \(epoch)" : "admin_epoch \(adminEpoch), epoch \(epoch)"
  }

  static func < (left: CIBVersion, right: CIBVersion) -> Bool {
    (left.adminEpoch, left.epoch) < (right.adminEpoch, right.epoch)
  }
}
