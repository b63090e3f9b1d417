import CorosyncConf
import CorosyncStore
import SystemPackage

extension RepairPlan {
  /// A step of the repair as a whole; the cases are in the order in which they are made.
  enum Phase: CaseIterable {
    case closeChanges, stop, copyKey, writeFiles, reload, start, writeSharedFile, startServices
  }

  /// The phases that have something to do.
  var phases: [Phase] { Phase.allCases.filter(isNeeded) }

  private func isNeeded(_ phase: Phase) -> Bool {
    switch phase {
    case .closeChanges: machines.contains(where: \.closesChanges)
    case .stop: machines.contains { $0.daemon == .restart }
    case .copyKey: machines.contains(where: \.replacesKey)
    case .writeFiles: machines.contains { $0.replacedFile != nil }
    case .reload: machines.contains { $0.daemon == .reload }
    case .start: machines.contains(where: \.startsCorosync)
    case .writeSharedFile: sharedFile != nil || joinsPmxcfs
    case .startServices: machines.contains { !$0.startedServices.isEmpty }
    }
  }

  /// Returns the title of a phase, in the imperative.
  func title(of phase: Phase) -> String {
    func names(where condition: (MachineSteps) -> Bool) -> String {
      list(machines.filter(condition).map { escaped($0.label) })
    }
    return switch phase {
    case .closeChanges: "close unfinished changes"
    case .stop: "stop corosync on \(names { $0.daemon == .restart })"
    case .copyKey: "copy the authkey"
    case .writeFiles: "write corosync.conf"
    case .reload: "reload corosync on the members"
    case .start: "start corosync on \(names(where: \.startsCorosync))"
    case .writeSharedFile: "synchronize \(Pmxcfs().sharedFile)"
    case .startServices: "start the services that need corosync"
    }
  }
}
