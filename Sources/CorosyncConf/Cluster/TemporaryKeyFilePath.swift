/// The file that holds a new key until it replaces the old one, such as `authkey.new-1a2b3c4d`.
package struct TemporaryKeyFilePath: Sendable {
  /// The final path of the key file.
  package let place: String
  package let path: String

  /// Creates the name for a renewal; `number` must differ from that of other renewals.
  package init(for place: String, number: UInt32) {
    self.place = place
    path = place + Self.mark + hexadecimal(number, digits: 8)
  }

  /// Parses the path of such a file; nil for any other path.
  package init?(path: String) {
    let rest = path.dropLast(8)
    guard rest.hasSuffix(Self.mark), path.suffix(8).allSatisfy("0123456789abcdef".contains) else {
      return nil
    }
    place = String(rest.dropLast(Self.mark.count))
    self.path = path
  }

  private static let mark = ".new-"
}
