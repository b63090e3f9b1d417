import CorosyncConf
import CorosyncStore

/// A request that belongs to a change of all nodes.
protocol ChangeOrder: ServedRequest {
  func perform(by member: ChangeMember) throws -> Reply
}

extension ChangeOrder {
  func serve(by agent: Agent, for job: JobRecord.Run?) throws -> Reply {
    guard let member = agent.member else {
      throw NodeRefusal("it was asked as a machine, not as a node")
    }
    do {
      return try perform(by: member)
    } catch SafeEditError.busy, StoreError.changedMeanwhile, StoreError.locked {
      throw NodeRefusal.busy
    } catch SafeEditError.unfinished(let entry, _) {
      throw NodeRefusal(
        "change \(entry.id) could not be completed or rolled back; run there: "
          + "\(here: "corosync-edit recover")")
    }
  }
}

extension ChangeMember {
  static let orders: [any ServedRequest.Type] = [
    Settle.self, CheckChange.self, RepeatChecks.self, ReplaceEdit.self, RecordSettingsInUse.self,
    StageChange.self,
    PlaceChange.self, ReloadMembers.self, VerifyLoad.self, WriteRollback.self,
    RestoreExactContent.self, CommitChange.self, AwaitConfirmation.self, CloseChange.self,
    PassDecision.self, ExcuseOfflineNodes.self, EndSeries.self, BindSockets.self,
    MeasurePaths.self, CloseSockets.self,
  ]
}

// MARK: Before the change

extension Settle: ChangeOrder {
  func perform(by member: ChangeMember) throws -> NodeFileAndOpenChanges {
    try member.settle()
    return try member.reader.files()
  }
}

extension CheckChange: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Reply { try member.check(self) }
}

extension RepeatChecks: ChangeOrder {
  func perform(by member: ChangeMember) -> Bool { member.recheck?.holds() ?? false }
}

extension ReplaceEdit: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Done {
    let lock = try member.store.lock()
    defer { lock.release() }
    if let open = try member.live.store.openEntries().first { throw SafeEditError.busy(open) }
    try member.store.replaceEdit(
      Array(edit), with: Array(replacement), under: lock, allowingHardLinks: allowsHardLinks)
    return Done()
  }
}

extension RecordSettingsInUse: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Done {
    try ReloadWithoutChange(context: member.editor().context).recordOwnSettingsInUse()
    return Done()
  }
}

// MARK: The steps

extension StageChange: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Done {
    try member.stage(self)
    return Done()
  }
}

extension PlaceChange: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Done {
    let change = try member.continuedChange()
    try change.held.advance(to: .prepared)
    let warnings = try member.place(.new)
    try change.held.advance(to: .written)
    return Done(warnings: change.warnings + warnings)
  }
}

extension ReloadMembers: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Done {
    try member.reload(member.continuedChange(), written: Set(written.map { NodeID(rawValue: $0) }))
    return Done()
  }
}

extension VerifyLoad: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Reply {
    try member.verify(member.continuedChange(), acceptingDeadLinks: acceptsDeadLinks)
  }
}

extension WriteRollback: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Done {
    Done(warnings: try member.rollBack(member.change(), for: .request))
  }
}

extension RestoreExactContent: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Done {
    Done(warnings: try member.restoreExactContent(member.continuedChange()))
  }
}

extension CommitChange: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Done {
    try member.commit(member.continuedChange())
    return Done()
  }
}

extension AwaitConfirmation: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Done {
    let held = try member.continuedChange().held
    let deadline = member.clock.now().adding(seconds: seconds)
    if let holdReasons {
      try held.holdRollback(for: holdReasons, until: deadline)
    } else {
      try held.set(deadline: deadline)
    }
    member.isLeftToGuard = true
    return Done()
  }
}

extension CloseChange: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Done {
    Done(warnings: try member.close(member.continuedChange()))
  }
}

// MARK: Changes that other programs have made

extension PassDecision: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Done {
    try member.pass(decision, entry)
    return Done()
  }
}

extension ExcuseOfflineNodes: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Done {
    guard let id = EntryID(entry) else { throw NodeRefusal("it received an unexpected request") }
    try member.store.journal.markClosedWithoutOfflineNodes(id)
    if isFinal { try member.store.journal.markConfirmedByForce(id) }
    return Done()
  }
}

extension EndSeries: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Done {
    try member.endSeries(id)
    return Done()
  }
}

// MARK: The rehearsal of new links

extension BindSockets: ChangeOrder {
  func perform(by member: ChangeMember) throws -> Reply { try member.beginRehearsal(request) }
}

extension MeasurePaths: ChangeOrder {
  func perform(by member: ChangeMember) -> Reply { member.rehearsal?.measure(paths) ?? [:] }
}

extension CloseSockets: ChangeOrder {
  func perform(by member: ChangeMember) -> Bool { member.endRehearsal() }
}
