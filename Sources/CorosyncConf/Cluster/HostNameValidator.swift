/// Checks for the names of hosts.
package enum HostNameValidator {
  /// True if the text is a well-formed host name.
  ///
  /// Such a name has letters, digits and `_`, dots between its parts, and `-` inside a part. The
  /// last part is not all digits.
  static func isPlausible(_ text: String) -> Bool {
    let labels = text.utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
    guard let last = labels.last, !last.allSatisfy(\.isDigit), text.utf8.count <= 253
    else { return false }
    return labels.allSatisfy { label in
      !label.isEmpty && label.first != UInt8(ascii: "-") && label.last != UInt8(ascii: "-")
        && label.allSatisfy(isOfLabel)
    }
  }

  /// True if a text has only characters that names can have, in any order.
  package static func hasUsableBytes(_ text: String) -> Bool { usableBytes.containsAll(text) }

  private static let usableBytes = ByteSet { $0 == UInt8(ascii: ".") || isOfLabel($0) }

  private static func isOfLabel(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || byte == UInt8(ascii: "-") || byte == UInt8(ascii: "_")
  }
}
