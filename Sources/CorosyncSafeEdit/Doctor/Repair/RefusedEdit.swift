import CorosyncConf

/// A file that no daemon is known to have run, and that a change from the last verified file may
/// refuse.
///
/// After a power failure it is often the newest file, and a repair must not spread it unasked.
struct RefusedEdit {
  let edit: KnownContents.Content

  /// The file that the cluster ran last.
  let ran: KnownContents.Content

  /// The reason for the refusal, as one clause.
  let reason: String

  /// The refusal itself; nil if only the checks of a running cluster could tell.
  let objection: Objection?

  /// Returns nil unless a journal shows that another one of the candidates ran last.
  init?(
    _ edit: KnownContents.Content, among candidates: [KnownContents.Content],
    _ contents: KnownContents, _ survey: Survey
  ) {
    guard !contents.hasRun(edit.file), let lastVersion = survey.lastVerifiedVersion,
      let ran = candidates.first(where: {
        $0.file.version == lastVersion && contents.hasRun($0.file)
      }
      ),
      let holder = edit.holders.first.flatMap({ survey[$0] })?.state
    else { return nil }
    let options = RuleOptions(profile: holder.isOfProxmox ? .proxmox : nil)
    let change = HazardSubject(from: ran.file, to: edit.file, options: options)
    let hazard = HazardRuleSet.standard.besidesReload.hazards(of: change)
      .first { $0.kind == .accepted && ($0.concernsStart || $0.id == .valueBreaksCluster) }
    let split =
      holder.unfencedSplit(with: ran.file) == nil ? holder.unfencedSplit(with: edit.file) : nil
    objection = hazard.map { Objection($0) } ?? split?.objection
    guard let reason = objection?.message ?? Self.doubt(about: edit, over: ran) else { return nil }
    self.edit = edit
    self.ran = ran
    self.reason = reason
  }

  /// Returns what the edit changes that only the checks of a running cluster can judge; nil if nothing.
  private static func doubt(about edit: KnownContents.Content, over ran: KnownContents.Content)
    -> String?
  {
    let (old, new) = (ran.file, edit.file)
    // A new machine that has the file was set up for it.
    let listed = new.nodes(notIn: old.nodeIDs).map(\.label).filter { !edit.holders.contains($0) }
    if !listed.isEmpty {
      return "it adds \(list(listed.map { escaped($0) })), which lacks that file"
    }
    if old.quorum.device == nil, new.quorum.device != nil { return "it adds a quorum device" }
    let keepsLinks = old.links.allSatisfy(new.links.contains) && old.links(movedIn: new).isEmpty
    return keepsLinks ? nil : "it moves or removes a link"
  }

  /// True if too few machines have the edit for the cluster to have loaded it.
  ///
  /// Otherwise it may have been loaded by hand while the holders of the other file were down.
  var isOutvoted: Bool { Set(edit.holders).count <= Set(ran.holders).count }
}
