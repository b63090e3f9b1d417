import CorosyncConf

/// The way in which a change is brought into effect.
indirect enum Route {
  /// The file has the change, and the cluster runs it.
  case unchanged(PreparedEdit)

  /// The file has the change, but the daemons have not loaded it.
  case reloadOnly(PreparedEdit)

  /// One write and one reload, by ``SingleChange``.
  case single(PreparedEdit)

  /// Several single changes, by ``SeriesDriver``.
  case series(PreparedEdit, SeriesKind)

  /// No reload can make the change; a job stops all nodes for it.
  case stopAll(PreparedEdit)

  /// The reason why a change takes steps, which also decides what happens if one of them fails.
  enum SeriesKind {
    /// A reload refuses to change a running link. After a failure the series pauses.
    case links(Migration)

    /// One reload could let two partitions be quorate. After a failure all steps are rolled back.
    case votes

    /// Slow nodes need ``ShortTimers``. If these can't be removed again, that is only a warning.
    case encryption
  }

  /// The change as a whole, with its steps.
  var edit: PreparedEdit {
    switch self {
    case .unchanged(let edit), .reloadOnly(let edit), .single(let edit), .series(let edit, _),
      .stopAll(let edit):
      edit
    }
  }
}

// MARK: The choice

extension Route {
  /// Chooses the route, without reading or asking anything; throws if the change is refused.
  init(_ survey: ChangeSurvey, allowing methods: ChangeMethods, _ options: EditOptions)
    throws(SafeEditError)
  {
    self = try Self.choose(survey, methods, options)
    if isAccepted { return }
    var refused = edit
    refused.missingMethod = Self.otherMethods(for: edit, besides: methods, options).first {
      (try? Self.choose(survey, methods.union($0), options))?.isAccepted == true
    }
    throw .refused(refused)
  }

  private var isAccepted: Bool {
    if case .unchanged = self { return true }
    return edit.objections.isEmpty
  }

  private static func choose(
    _ survey: ChangeSurvey, _ methods: ChangeMethods, _ options: EditOptions
  ) throws(SafeEditError) -> Route {
    switch survey.work {
    case .nothing: .unchanged(survey.edit)
    case .reload: .reloadOnly(survey.edit)
    case .write where methods.contains(.restart) && survey.edit.plan.needsFullStop:
      .stopAll(survey.edit.whileStopped)
    case .write: try writing(survey.edit, survey.request, methods, options)
    }
  }

  /// Returns the methods that the user has not allowed, but could.
  private static func otherMethods(
    for edit: PreparedEdit, besides methods: ChangeMethods, _ options: EditOptions
  ) -> [ChangeMethods] {
    guard edit.state != nil, !options.isPreview else { return [] }
    // `/etc/pve` can't be written while all nodes are stopped.
    let canStopAll =
      options.reach != nil && options.confirmWithin == nil && edit.live.document.isOfProxmox != true
    return (canStopAll ? [.steps, .restart] : [.steps]).filter { !methods.contains($0) }
  }

  private static func writing(
    _ edit: PreparedEdit, _ request: EditRequest, _ methods: ChangeMethods, _ options: EditOptions
  ) throws(SafeEditError) -> Route {
    var edit = edit
    edit.usesShortTimers = needsShortTimers(edit, options)
    if methods.contains(.steps), let migration = try linkSteps(of: edit) {
      edit.steps = migration.steps
      return .series(edit.inSteps, .links(migration))
    }
    // Another node's file must arrive byte for byte, and steps would raise its `config_version`.
    if case .copy = request.content { return .single(edit) }
    if let migration = voteSteps(of: edit, options) {
      edit.steps = migration.steps
      return .series(edit, .votes)
    }
    return edit.usesShortTimers ? .series(edit, .encryption) : .single(edit)
  }

  /// Returns the steps of a change that one reload can't make; nil for other changes.
  static func linkSteps(of edit: PreparedEdit) throws(SafeEditError) -> Migration? {
    guard edit.plan.isImpossibleInOneReload, let planned = edit.plan.migration else { return nil }
    let migration = try rethrowing(planned.get(), as: SafeEditError.migration)
    return migration.steps.count > 1 ? migration : nil
  }

  /// Returns the steps that a change of votes needs; nil if it needs none, or can't take them.
  private static func voteSteps(of edit: PreparedEdit, _ options: EditOptions) -> Migration? {
    guard edit.state != nil, !edit.plan.isImpossibleInOneReload else { return nil }
    let nodesHaveOneContent = !options.leavesOthers && !options.unifiesFiles
    let daemonRunsFile = !edit.preflight.contains { $0.check == .version }
    guard nodesHaveOneContent, daemonRunsFile, case .success(let migration)? = edit.plan.migration
    else { return nil }
    return migration
  }

  private static func needsShortTimers(_ edit: PreparedEdit, _ options: EditOptions) -> Bool {
    guard options.managesShortTimers, edit.changesEncryptionOfMembers else { return false }
    return ShortTimers(from: edit.live, to: edit.candidate, confirmWithin: options.confirmWithin)
      != nil
  }
}
