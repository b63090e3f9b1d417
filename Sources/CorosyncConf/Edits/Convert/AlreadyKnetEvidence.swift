/// Evidence that a file is for knet already.
///
/// Most such files, for example those of Proxmox VE, have no key `transport`: without it corosync 3
/// uses knet, and older releases used udp.
enum AlreadyKnetEvidence: Equatable {
  /// The file has `transport: knet`.
  case transport
  /// A line with a key that no release before corosync 3 reads.
  case key(name: String, line: Int)
  /// A running daemon uses knet with this file.
  case running
  /// No line is only for older releases, as in the files that packages of corosync 3 bring.
  case nothingOlder

  /// Finds the evidence in a file; nil if the file names another transport or has no evidence.
  init?(_ index: DocumentIndex, runsKnet: Bool) {
    let document = index.document
    if let last = index.pairs("totem.transport").last {
      // Text behind the first word of the value was meant as a comment.
      let word = document[last.value].prefix { !$0.isBlank }
      guard word.elementsEqual(Transport.knet.rawValue.utf8) else { return nil }
      self = .transport
      return
    }
    for path in ["totem", "totem.interface"] {
      for line in index.sections(path).flatMap({ index.pairs[$0] }) {
        let name = document.text(document.lines[line].name)
        guard Self.isNew(name, inSection: path) else { continue }
        self = .key(name: name, line: document.lines[line].number)
        return
      }
    }
    guard runsKnet else { return nil }
    self = .running
  }

  /// Returns true if a key is only read by releases whose default transport is knet.
  private static func isNew(_ name: String, inSection path: String) -> Bool {
    guard let key = Catalogue.key(name, inSection: path), !key.isWildcard,
      let first = key.since.first
    else { return false }
    // The 2.99 releases led to corosync 3.
    return first >= Release(2, 99, 0)
  }

  /// The reason why there is nothing to convert: a clause.
  var reason: String {
    switch self {
    case .transport: "it already uses knet, and has no legacy settings"
    case .key(let name, let line):
      "it already uses knet: line \(line) has \"\(name)\", which only corosync 3 reads"
    case .running: "the running corosync uses knet with it"
    case .nothingOlder:
      "it has no legacy settings, and corosync 3 defaults to knet"
    }
  }
}
