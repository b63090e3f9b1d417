import CorosyncConf

extension LinkMove {
  /// Returns the move, with another problem if somebody has corrected all files by hand already.
  ///
  /// No reload changes an address, so the daemons that have not restarted since still run `old`.
  func recognizingEdit(of old: Configuration, in survey: Survey) -> LinkMove {
    let machines = old.nodes.compactMap { survey[$0.label] }.filter { $0.kinship == .own }
    let moved = old.nodes.filter { labels.contains($0.label) }.compactMap(\.id?.value)
    func hasNewAddresses(_ file: Configuration?, on machine: SurveyedMachine) -> Bool {
      moved.allSatisfy { id in
        guard let written = file?.node(id)?.addresses[link]?.value, let target = targets[id]
        else { return false }
        return machine.address(of: written, in: file) == target
      }
    }
    let areFilesRight = machines.allSatisfy { hasNewAddresses($0.file, on: $0) }
    let outdated = machines.filter { machine in
      machine.runsOwnCluster && !hasNewAddresses(machine.running?.configuration, on: machine)
    }
    guard areFilesRight, !followsNames, !outdated.isEmpty else { return self }

    let owners = list(labels.map { escaped($0) })
    let addresses = moved.count == 1 ? "address" : "addresses"
    var move = self
    // The move is refused while a member has an edit with other changes, which it would drop.
    let edits = outdated.flatMap { [$0.file, $0.sharedFile] }.compactMap(\.self)
    let wanted = result(in: old)
    if edits.allSatisfy({ $0.runsLike(wanted) }) { move.outdatedDaemons = outdated.map(\.label) }
    move.problem =
      "corosync.conf has the right link \(link) \(addresses) of \(owners), but corosync on "
      + "\(list(outdated.map { escaped($0.label) })) still runs the old \(addresses), which no "
      + "reload can change"
    return move
  }
}

extension Diagnosis {
  /// Returns the objection to a repair that would replace a correct edit, which a move can keep.
  ///
  /// `desk` is the label of the machine on which the user works.
  func objectionToUndoingEdit(at desk: String) -> Objection? {
    guard let move = moves.first, move.followsEdit, plan.hasWork else { return nil }
    let next = NextStepChooser(diagnosis: self, desk: desk).choose()
    guard let step = next.usualStep, step.work == .move else { return nil }
    let doctor = "for the next step: \(here: "corosync-edit doctor")"
    return Objection(
      message: "a repair would undo a correct edit: \(move.problem)",
      advice: step.risks.isEmpty ? "to keep the edit, \(step.clause)" : doctor)
  }
}
