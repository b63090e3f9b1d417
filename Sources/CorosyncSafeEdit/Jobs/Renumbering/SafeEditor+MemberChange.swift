import CorosyncConf
import CorosyncStore
import FoundationEssentials

extension SafeEditor {
  /// Carries out the task of a ``MemberChange`` on this node's partition.
  func perform(_ change: MemberChange) -> MemberChange.Progress {
    var options = options
    options.checks = CheckPolicy()
    options.checks.add(encodedNames: change.forced)
    options.isDryRun = false
    var request = EditRequest(
      .candidate(Array(change.content), base: Array(change.base)), command: change.command,
      user: change.user, login: change.login)
    request.disputedNodes = Set((change.disputedNodes ?? []).map { NodeID(rawValue: $0) })

    var observer = ConfirmedObserver(forPartOfMove: observer)
    do throws(SafeEditError) {
      // Without a daemon, the change would reach only this node's file.
      guard cluster != nil else {
        throw .impossible("corosync is not running", instead: "run the command again")
      }
      if change.task == .settleAndCheck {
        try SafeEditor(self.context.forNewChange(as: .repairStep, options: options)).settle()
      }
      // The same text is a change if a host name in it has moved.
      let hasMovedName = try !self.context.outdatedNames(in: liveConfiguration()).isEmpty
      request.versionRole = hasMovedName ? .content : .age
      switch change.task {
      case .dryRun, .settleAndCheck: options.isDryRun = true
      case .step(let number):
        observer.allowsStep = { $0.number <= number }
        // The move has begun, and was checked as a whole.
        options.checks.alreadyChecked = .all
      }
      let context = context.forNewChange(as: .repairStep, options: options).with(observer: observer)
      var progress = MemberChange.Progress(
        try UnattendedChange(context: context, methods: .steps).run(request))
      progress.file = Data(try rethrowing(store.read()).bytes)
      return progress
    } catch {
      return MemberChange.Progress(failures: error.reasons)
    }
  }

  /// Waits for a program that still makes a step, and for the guards of one that was killed.
  private func settle() throws(SafeEditError) {
    if let series = try openSeries().first {
      _ = clock.poll(
        every: .milliseconds(300), within: options.lockLimit + options.verificationLimit
      ) {
        (try? store.journal.isHeldByLivingProcess(series)) == true ? nil : true
      }
    }
    try context.settle()
    var wait = context.openChangeWait
    wait.acceptsDifferentFiles = true
    try wait.runOnAllMembers()
  }
}

extension MemberChange {
  /// Returns the options of a member that another node has asked for the change.
  func options(reachingFrom machine: any MachineEnvironment) -> EditOptions {
    var options = EditOptions(reachingFrom: machine)
    options.reach?.targets = targets.compactMapValues { SSHTarget($0) }
    options.verificationLimit = .seconds(verificationSeconds)
    return options
  }
}

extension MemberChange.Progress {
  fileprivate init(_ outcome: FileOutcome) {
    let reasons: [String]
    switch outcome {
    case .single(let single):
      let titles = single.result == .unchanged ? [] : ["write corosync.conf on the members"]
      let isMade = outcome.isSuccess && single.result != .dryRun
      self.init(titles: titles, position: isMade ? titles.count : 0, warnings: single.warnings)
      reasons = single.result.nameAndReasons.reasons
    case .series(let series):
      self.init(titles: series.series.titles, position: series.position, warnings: series.warnings)
      reasons = series.reasons
    }
    failures = reasons.map { Objection(message: $0) }
  }
}

extension ConfirmedObserver {
  /// Creates the observer of a part of a move.
  ///
  /// The caller announces the steps, and prints the reasons of a failure, even on another node.
  init(forPartOfMove base: any EditObserver) {
    self.init(base: base, hiding: [.step, .rollingBack])
  }
}
