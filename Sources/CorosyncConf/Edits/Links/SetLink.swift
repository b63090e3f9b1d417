/// Changes settings of a link; settings that are not given stay.
public struct SetLink: EditOperation {
  /// The number of the link.
  public let link: LinkNumber
  /// The new settings.
  public let settings: LinkSettings

  /// Creates the change of an existing link.
  public init(_ link: LinkNumber, settings: LinkSettings) {
    self.link = link
    self.settings = settings
  }

  /// Returns the edits that change the settings.
  ///
  /// If the link has several sections, each edit changes the line that the daemon uses.
  ///
  /// Throws ``EditError`` if there is no such link, or if corosync has no use for a setting.
  public func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    try index.document.requireWellFormed()
    let configuration = index.configuration
    let links = InterfaceSectionIndex(configuration)
    let present = Set(configuration.links + configuration.interfaces.keys).sorted()
    guard present.contains(link) else {
      let advice =
        present.isEmpty ? "list the nodes with their addresses first" : "it has \(present.phrase)"
      throw .refused(
        "the file has no link \(link), and corosync refuses settings of a link without addresses",
        instead: advice)
    }
    try settings.check(with: configuration.totem.transport)
    try settings.checkPings()
    try settings.checkTimers(over: configuration.interfaces[link])
    return settings.isEmpty ? [] : try links.edits(giving: settings, to: link)
  }
}
