import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The steps that replace files and keys.
extension RepairExecution {
  private var targetBytes: Data { Data(plan.target?.file.document.bytes ?? []) }

  func closeChanges() throws {
    perform(AbandonChanges(), on: labels(where: \.closesChanges))
    try requireQuorateMachines()
  }

  func copyKey() throws {
    guard let file = plan.target?.file, let path = file.keyPath, let holder = plan.keyHolder else {
      return
    }
    let key = try ask(holder, ReadKey(path: path))
    guard Checksum(Array(key)).text == survey[holder]?.key(for: file)?.checksum else {
      throw Objection(node: holder, message: "its key file has changed meanwhile")
    }
    let request = RepairKey(
      key: key, path: path, copies: copies, access: access(of: path, on: holder))
    performSaving(request, on: labels(where: \.replacesKey))
  }

  /// Returns the owner and mode of a machine's file; nil if they can't be read, for the defaults.
  private func access(of path: String, on label: String) -> PortableFileAccess? {
    try? ask(label, ReadAccess(path: path))
  }

  func writeFiles(on machines: [String]) throws {
    saveEdits()
    let outdated = labels { machines.contains($0.label) }
    let access = accessForNewFiles(on: outdated)
    // The machines may have the file at different paths, and each path needs a request of its own.
    for path in outdated.compactMap({ survey[$0]?.state.path }).uniqued() {
      let request = RepairFile(
        file: targetBytes, path: path, copies: copies, command: runner.command, access: access)
      performSaving(request, on: outdated.filter { survey[$0]?.state.path == path })
    }
    try requireBackupsOnProxmox()
  }

  /// Returns the owner and mode of the source's file if a machine has no file yet; otherwise nil.
  private func accessForNewFiles(on labels: [String]) -> PortableFileAccess? {
    let isFileMissing = labels.contains { survey[$0]?.state.file == nil }
    guard isFileMissing, let target = plan.target, let source = survey[target.source] else {
      return nil
    }
    return access(of: source.state.path, on: source.label)
  }

  /// Throws if a step has failed on a node of Proxmox VE whose file was to be saved and replaced.
  ///
  /// pmxcfs overwrites that file as soon as another node joins.
  private func requireBackupsOnProxmox() throws {
    for steps in plan.machines where failed.contains(steps.label) {
      guard let file = steps.replacedFile, !file.isEmpty else { continue }
      let hasPmxcfs = survey[steps.label]?.sharedFile != nil
      if hasPmxcfs {
        throw Objection(
          node: steps.label, message: "the repair was stopped, because its file may have no backup")
      }
    }
  }

  /// Stores the unloaded edits with the new `config_version`, and the new file as their base.
  ///
  /// Otherwise `apply` would take them for outdated files.
  private func saveEdits() {
    // Several phases call this, and only the first one saves the edits.
    guard savedEdits.isEmpty, let target = plan.target else { return }
    for (index, edit) in plan.edits.enumerated() {
      let node = plan.expectedMembers.contains(surveyor.here) ? surveyor.here : edit.holder
      var document = edit.file.document
      if let version = target.file.configVersion,
        let updated = try? SetConfigVersion(version).apply(to: document)
      {
        document = updated
      }
      let name = "edit-\(index + 1).conf"
      let request = SaveEdit(file: Data(document.bytes), name: name, copies: copies)
      // The copy of the replaced file has the edit too, so a failure loses nothing.
      guard let path = try? ask(node, request), let machine = survey[node] else { continue }
      _ = try? ask(node, SaveEdit(file: targetBytes, name: "\(name).base", copies: copies))
      savedEdits.append(.init(edit.file, savedAt: path, on: machine, over: target.file))
    }
  }

  /// Waits until all quorate nodes see the file in `/etc/pve`, and writes it where they don't.
  func writeSharedFile() throws {
    saveEdits()
    var failure = Objection(message: "no node has quorum")
    // pmxcfs takes some seconds to find a corosync that has just started, and to synchronize.
    let isWritten = wait {
      let quorate = plan.expectedMembers.filter { label in
        survey[label]?.sharedFile != nil && cluster(of: label)?.isQuorate == true
      }
      do throws(Objection) {
        // Each node is asked twice, because a node that joins during the first round can undo the
        // write.
        for label in quorate + quorate {
          let copy = try ask(label, RepairSharedFile(file: targetBytes, copies: copies))
          note(copy, on: label)
        }
      } catch {
        failure = error
        return false
      }
      return !quorate.isEmpty
    }
    if !isWritten { failures.append(failure.prefixed("cannot write \(Pmxcfs().sharedFile)")) }
  }
}

extension RepairOutcome.SavedEdit {
  /// Describes a saved edit, with the options that `apply` needs for its content.
  fileprivate init(
    _ edit: Configuration, savedAt path: String, on machine: SurveyedMachine,
    over running: Configuration
  ) {
    let options = RuleOptions(profile: machine.sharedFile == nil ? nil : .proxmox)
    let change = Plan(HazardSubject(from: running, to: edit, options: options))
    let needsRestart =
      change.needsFullStop
      || change.hazards.map(\.id).contains(where: Hazard.ID.avoidedByRestart.contains)
    let unavoidable = change.hazards.filter { $0.kind == .accepted && $0.remedy == nil }
      .uniqued(on: \.id)
    let apply: ShellCommand =
      "corosync-edit apply \(path) \(needsRestart ? "--restart" : "--in-steps")"
    let forced = apply.forcing(unavoidable.map(\.id))
    self.init(
      node: machine.label, path: path, command: machine.state.line(forced).description,
      risks: unavoidable.map { "risk of --force \($0.id.rawValue): \($0.message)" })
  }
}
