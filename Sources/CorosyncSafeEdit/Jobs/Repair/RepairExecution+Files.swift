import CorosyncConf
import CorosyncStore
import FoundationEssentials
import SystemPackage

/// The steps that replace files and keys.
extension RepairExecution {
  private var bytes: Data { Data(plan.target?.file.document.bytes ?? []) }

  func closeChanges() throws {
    perform(.repair(.closeChanges), on: labels(where: \.closesChanges))
    try requireQuorateMachines()
  }

  func copyKey() throws {
    guard let file = plan.target?.file, let path = file.keyPath, let holder = plan.keyHolder else {
      return
    }
    let key = try ask(holder, .readKey(path: path))
    guard Checksum(Array(key)).text == survey[holder]?.key(for: file)?.checksum else {
      throw Objection(node: holder, message: "its key file has changed meanwhile")
    }
    let task = RepairTask.replaceKey(
      key, path: path, copies: copies, access: access(of: path, on: holder))
    perform(.repair(task), on: labels(where: \.replacesKey))
  }

  /// Returns the owner and mode of a machine's file; nil if they can't be read, for the defaults.
  private func access(of path: String, on label: String) -> PortableFileAccess? {
    try? JSONReader.decode(
      PortableFileAccess?.self, from: ask(label, .repair(.readAccess(path: path))))
  }

  func writeFiles() throws {
    saveEdits()
    let labels = labels { $0.replacedFile != nil }
    var access: PortableFileAccess?
    if labels.contains(where: { survey[$0]?.state.file == nil }),
      let source = plan.target.flatMap({ survey[$0.source] })
    {
      access = self.access(of: source.state.path, on: source.label)
    }
    for path in labels.compactMap({ survey[$0]?.state.path }).uniqued() {
      perform(
        .repair(
          .replaceFile(bytes, path: path, copies: copies, command: runner.command, access: access)),
        on: labels.filter { survey[$0]?.state.path == path })
    }
    // pmxcfs overwrites a node's file as soon as another node joins.
    for steps in plan.machines where failed.contains(steps.label) {
      guard steps.replacedFile?.isEmpty == false, survey[steps.label]?.sharedFile != nil else {
        continue
      }
      throw Objection(
        node: steps.label, message: "the repair was stopped, because its file may have no backup")
    }
  }

  /// Stores the unloaded edits with the new `config_version`, and the new file as their base.
  ///
  /// Otherwise `apply` would take them for outdated files.
  private func saveEdits() {
    guard savedEdits.isEmpty, let target = plan.target else { return }
    for (index, edit) in plan.edits.enumerated() {
      let node = plan.expectedMembers.contains(surveyor.here) ? surveyor.here : edit.holder
      let document = target.file.configVersion.flatMap {
        try? SetConfigVersion($0).apply(to: edit.file.document)
      }
      let name = "edit-\(index + 1).conf"
      let task = RepairTask.saveEdit(
        Data((document ?? edit.file.document).bytes), name: name, copies: copies)
      // The copy of the replaced file has the edit too, so a failure loses nothing.
      guard let answer = try? ask(node, .repair(task)), let machine = survey[node] else { continue }
      _ = try? ask(node, .repair(.saveEdit(bytes, name: "\(name).base", copies: copies)))
      let path = String(decoding: answer, as: UTF8.self)
      let method = Plan(from: target.file, to: edit.file).needsFullStop ? "--restart" : "--in-steps"
      let command = machine.state.line("corosync-edit apply \(path) \(method)")
      savedEdits.append(.init(node: node, path: path, command: command.description))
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
        // The second round sees if a node that joined during the first one has undone the write.
        for label in quorate + quorate {
          noteCopy(
            at: try ask(label, .repair(.replaceSharedFile(bytes, copies: copies))), on: label)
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
