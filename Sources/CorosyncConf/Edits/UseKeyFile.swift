/// Makes the daemons read their secret key from another key file, and writes a cipher and a hash
/// unless the file turns both on in every build.
package struct UseKeyFile: EditOperation {
  /// The expected current value of `totem.keyfile`; nil if it is not set.
  private let former: String?

  /// The path of the new key file; nil for the daemon's default.
  private let path: String?

  /// Creates the change from one path to another.
  package init(_ path: String?, insteadOf former: String?) {
    self.path = path
    self.former = former
  }

  /// Returns the edits; a change to the default key file also removes the secret in `totem.key`.
  ///
  /// Throws ``EditError`` if `totem.keyfile` no longer has the expected value, for example because
  /// somebody else has renewed the secret key.
  package func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    let crypto = index.configuration.read(by: .udpu).totem.crypto
    guard crypto.keyFile?.value == former else {
      throw .refused(
        "totem.keyfile was changed concurrently", instead: "another key renewal may be in progress")
    }
    var document = index.document
    if let path {
      document = try SetKey("totem.keyfile", to: path).applied(to: document)
    } else {
      for key: ConfigurationPath in ["totem.keyfile", "totem.key"]
      where !DocumentIndex(document).pairs(key).isEmpty {
        document = try UnsetKey(key).applied(to: document)
      }
    }
    if crypto.effectiveCipher == "none" {
      document = try SetKey("totem.crypto_cipher", to: "aes256").applied(to: document)
    }
    if crypto.effectiveHash == "none" {
      document = try SetKey("totem.crypto_hash", to: "sha256").applied(to: document)
    }
    return SourceEdit.difference(from: index.document.bytes, to: document.bytes)
  }
}
