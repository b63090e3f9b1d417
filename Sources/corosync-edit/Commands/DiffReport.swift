import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncSafeEdit

/// The differences in the meaning of two files, as text.
struct DiffReport {
  let comparison: FileComparison

  /// The width of the plan's lines, in columns.
  var width = 80

  var plan: Plan { comparison.plan }
  private var old: FileComparison.Side { comparison.old }
  private var new: FileComparison.Side { comparison.new }

  init(from old: DiffSide, to new: DiffSide) {
    let compared = old.isRunning || new.isRunning ? Configuration.comparableSections : nil
    comparison = FileComparison(
      from: .init(name: old.name, old.configuration), to: .init(name: new.name, new.configuration),
      subject: Self.subject(from: old, to: new), in: compared)
  }

  /// The input for the plan, with this machine's key file and host names.
  ///
  /// Nil unless one side is the map or the file of the daemon that runs here.
  private static func subject(from old: DiffSide, to new: DiffSide) -> HazardSubject? {
    guard let cluster = old.cluster ?? new.cluster else { return nil }
    let file = LocalDaemonProcess.find()?.configurationFile ?? LocalDaemonProcess.defaultFile
    let host = HostReader.system(beside: file) { cluster.localNode }
    var subject = HazardSubject(
      from: old.configuration, to: new.configuration, cluster: cluster,
      host: host.facts(for: new.configuration), options: RuleOptions(resolver: host.resolver))
    host.addRunningDevice(to: &subject)
    return subject
  }

  private var text: PlanText {
    PlanText(plan, from: old.configuration, to: new.configuration, width: width)
  }

  var lines: [String] {
    switch comparison.difference {
    case .same: return ["no difference"] + refusals
    case .layout:
      return ["no difference in meaning: only comments, layout or order differ"] + refusals
    case .meaning where !refusals.isEmpty && new.isUnreadable: return refusals
    case .meaning:
      let text = text
      let steps = text.steps
      let advice = steps.isEmpty ? text.advice : SeriesText.offer(steps)
      return refusals + text.risks + version + text.changes + nothingTaken + startFaults + advice
    }
  }

  private var version: [String] {
    let before = plan.oldVersion
    let after = plan.newVersion
    if before != after {
      var line = "config_version: \(versionText(before)) -> \(versionText(after))"
      if (before ?? 0) > (after ?? 0) { line += "; it must increase" }
      if plan.items.isEmpty { line += "; nothing else differs in meaning" }
      return [line]
    }
    let place = after == nil ? "in neither file" : "\(versionText(after)) in both files"
    return ["config_version: \(place); increment it, unless you use \"corosync-edit apply\""]
  }

  private var refusals: [String] {
    lines(of: plan.refusals, meaning: "a reload of the new file is refused")
  }

  /// A note that a refused reload also drops the changes that would take effect on their own.
  private var nothingTaken: [String] {
    guard plan.isReloadRefused && plan.items.count > 1 else { return [] }
    return ["the reload is refused as a whole: none of these changes takes effect"]
  }

  private var startFaults: [String] {
    lines(of: plan.startFaults, meaning: "corosync does not start with the new file")
  }

  private func lines(of findings: [Diagnostic], meaning: String) -> [String] {
    let text = FindingText(path: new.name, document: new.configuration.document)
    return findings.isEmpty ? [] : findings.flatMap(text.lines) + [meaning]
  }
}
