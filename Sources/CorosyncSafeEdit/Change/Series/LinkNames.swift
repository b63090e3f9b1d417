package import CorosyncConf
package import CorosyncStore

/// The names of links in messages.
///
/// The user did not ask for the temporary links of a series, and knows them only as the old or the
/// new network of another link.
struct LinkNames {
  private var temporary: [LinkNumber: String] = [:]

  /// Finds the temporary links in the contents of a series, from the first to the last.
  init(in contents: [Configuration]) {
    guard let first = contents.first, let last = contents.last else { return }
    for content in contents {
      for link in content.links(besides: first, last) {
        let addresses = content.addresses(on: link)
        if let new = last.links.first(where: { last.addresses(on: $0) == addresses }) {
          temporary[link] = "the new network of link \(new) (temporary link \(link))"
        } else if let old = first.links.first(where: { first.addresses(on: $0) == addresses }) {
          temporary[link] = "the old network of link \(old) (temporary link \(link))"
        }
      }
    }
  }

  /// Returns the name of links that have the same fault, without temporary links beside others.
  func name(of links: [LinkNumber]) -> (text: String, isPlural: Bool) {
    let lasting = links.filter { temporary[$0] == nil }
    if lasting.isEmpty { return (list(links.compactMap { temporary[$0] }), links.count > 1) }
    return (lasting.phrase, lasting.count > 1)
  }
}

extension ChangeSeries.Plan {
  /// Returns the temporary links that the file has after this number of steps.
  package func temporaryLinks(at position: Int) -> [LinkNumber] {
    guard let first = contents.first, let last = contents.last, contents.indices.contains(position)
    else { return [] }
    return Configuration(Document(contents[position]))
      .links(besides: Configuration(Document(first)), Configuration(Document(last)))
  }
}

extension Configuration {
  /// Returns the address of each node on a link, as it is written.
  func addresses(on link: LinkNumber) -> [NodeID: String] {
    var addresses: [NodeID: String] = [:]
    for node in nodes {
      if let id = node.id?.value { addresses[id] = node.addresses[link]?.value }
    }
    return addresses
  }
}
