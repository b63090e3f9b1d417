import CorosyncConf
import CorosyncStore
import SystemPackage

extension RepairPlan {
  /// A step of the repair as a whole; the cases are in the order in which they are made.
  enum Phase: CaseIterable {
    case closeChanges, writeFilesFirst, stop, copyKey, writeFiles
    case reload, start, writeSharedFile, startServices
  }

  /// The phases that have something to do.
  var phases: [Phase] { Phase.allCases.filter(isNeeded) }

  private func isNeeded(_ phase: Phase) -> Bool {
    if phase == .writeSharedFile { return sharedFile != nil || joinsPmxcfs }
    return !labels(in: phase).isEmpty
  }

  /// Returns the labels of the machines that have a step of their own in a phase.
  func labels(in phase: Phase) -> [String] {
    let concerned = machines.filter { machine in
      switch phase {
      case .closeChanges: machine.closesChanges
      case .writeFilesFirst: machine.replacedFile != nil && machine.stallEnding != nil
      case .stop: machine.stopsCorosync
      case .copyKey: machine.replacesKey
      case .writeFiles: machine.replacedFile != nil && machine.stallEnding == nil
      case .reload: machine.daemon == .reload
      case .start: machine.startsCorosync
      case .writeSharedFile: false
      case .startServices: !machine.startedServices.isEmpty
      }
    }
    return concerned.map(\.label)
  }

  /// Returns the title of a phase, in the imperative.
  func title(of phase: Phase) -> String {
    let names = list(labels(in: phase).map { escaped($0) })
    return switch phase {
    case .closeChanges: "close unfinished changes"
    case .writeFilesFirst: "write corosync.conf on \(names)"
    case .stop: "stop corosync on \(names)"
    case .copyKey: "copy the authkey"
    case .writeFiles: "write corosync.conf"
    case .reload: "reload corosync on the members"
    case .start: "start corosync on \(names)"
    case .writeSharedFile: "synchronize \(Pmxcfs().sharedFile)"
    case .startServices: "start the services that need corosync"
    }
  }
}
