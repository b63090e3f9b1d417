import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// The ssh connection in which the user works.
struct UserSSHSession {
  private let address: IPAddress

  /// Nil if there is no ssh connection, or if `sudo` removed the variable `SSH_CONNECTION`.
  init?() {
    let words = (variable("SSH_CONNECTION") ?? "").split(separator: " ")
    guard words.count == 4, let address = IPAddress(words[2]) else { return nil }
    self.address = address.unmapped
  }

  /// A note if the change takes away or moves the link that the connection uses.
  func advice(before edit: PreparedEdit) -> [String] {
    func addresses(_ configuration: Configuration) -> [LinkNumber: IPAddress] {
      let own = configuration.node(edit.state?.localNode)
      return own?.addresses.mapValues(\.value).compactMapValues { IPAddress($0)?.unmapped } ?? [:]
    }
    guard let link = addresses(edit.live).first(where: { $0.value == address })?.key,
      addresses(edit.candidate)[link] != address
    else { return [] }
    return [
      "this change may cut your ssh connection, which uses link \(link); with --confirm-within 5m "
        + "it is rolled back unless you confirm it"
    ]
  }
}
