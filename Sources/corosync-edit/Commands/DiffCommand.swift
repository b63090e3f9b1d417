import ArgumentParser
import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

struct DiffCommand: CommandWithOutputOptions, ReadOnlyCommand {
  static let configuration = CommandConfiguration(
    commandName: "diff",
    abstract: "Compare the settings of two files, and predict a reload's effect.",
    usage: "corosync-edit diff [<options>] [<old>] <new>",
    discussion: """
      The output says when each difference takes effect in a running cluster, and its risks. Each \
      argument is a file, - for the standard input, or the word "running" for the configuration \
      that corosync has loaded on this machine. A single file is compared with the live file. Like \
      diff(1), the command fails if there is a difference.

        corosync-edit diff new.conf
        corosync-edit diff old.conf new.conf
      """)

  @Argument(
    help: ArgumentHelp("The file before the change. Default: the live file.", valueName: "old"),
    completion: .file())
  var first: String

  @Argument(
    help: ArgumentHelp("The file after the change.", valueName: "new"), completion: .file())
  var second: String?

  @OptionGroup var target: ReleaseOptions
  @OptionGroup var output: OutputOptions

  func validate() throws {
    if first == "-", second == "-" {
      throw ValidationError("only one side can be the standard input")
    }
  }

  /// The two sides; the live file stands in for one that is left out.
  private var names: (old: String, new: String) {
    if let second { return (first, second) }
    let live = LocalDaemonProcess.file()
    // A reload leads from the running configuration to the file, never the other way.
    return first == DiffSide.running ? (first, live) : (live, first)
  }

  func run() throws {
    let (old, new) = names
    let sides = try DiffSide.read(old, new, for: target.release)
    let report = DiffReport(from: sides.old, to: sides.new)
    try console.print(report.comparison, report.lines)
    if report.comparison.difference == .meaning { throw ExitStatus.refused.code }
  }
}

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
    return HazardSubject(
      from: old.configuration, to: new.configuration, cluster: cluster,
      host: host.facts(for: new.configuration), options: RuleOptions(resolver: host.resolver))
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
    let texts = [before, after].map(versionText)
    if before != after {
      var line = "config_version: \(texts[0]) -> \(texts[1])"
      if (before ?? 0) > (after ?? 0) { line += "; it must increase" }
      if plan.items.isEmpty { line += "; nothing else differs in meaning" }
      return [line]
    }
    let place = after == nil ? "in neither file" : "\(texts[1]) in both files"
    return ["config_version: \(place); increment it, unless you use \"corosync-edit apply\""]
  }

  private var refusals: [String] {
    lines(of: plan.refusals, meaning: "a reload of the new file is refused")
  }

  /// A note that a refused reload also drops the changes that would take effect on their own.
  private var nothingTaken: [String] {
    guard plan.isRefused && plan.items.count > 1 else { return [] }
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

/// One side of a comparison: a file, the standard input, or the map of the running daemon.
struct DiffSide {
  let name: String
  let configuration: Configuration

  /// The state of the cluster; nil unless the side is the daemon's map or the file that the daemon
  /// uses.
  let cluster: ClusterState?
  let isRunning: Bool

  /// Reads both sides; throws ``CommandError`` if one of them can't be read.
  static func read(
    _ old: String, _ new: String, for release: Release
  ) throws -> (old: DiffSide, new: DiffSide) {
    if old == running {
      let file = try DiffSide(new, for: release)
      return (try DiffSide(old, for: release, besides: file.configuration), file)
    }
    let file = try DiffSide(old, for: release)
    return (file, try DiffSide(new, for: release, besides: file.configuration))
  }

  private init(_ name: String, for release: Release, besides other: Configuration? = nil) throws {
    self.name = InputReader.name(of: name)
    isRunning = name == Self.running
    if isRunning {
      (configuration, cluster) = try Self.loaded(for: release, besides: other)
      return
    }
    do {
      let document = Document(try InputReader.read(name), release: release)
      try document.requireSections(in: self.name)
      configuration = Configuration(document)
    } catch {
      let isFolder = name != "-" && (try? BoundedFileSystem().names(in: FilePath(name))) != nil
      throw isFolder
        ? CommandError(.files, "\"\(name)\" is a directory; name the file in it") : error
    }
    // A comparison of files needs no daemon, so one that can't be asked is no error.
    cluster = try? ClusterStateReader.state(ofFile: name)
  }

  /// The argument that selects the daemon's map instead of a file.
  static let running = "running"

  private static func loaded(
    for release: Release, besides other: Configuration?
  ) throws -> (Configuration, ClusterState?) {
    #if Runtime
    let cluster = LocalCluster()
    do {
      let map = try cluster.configuration(within: LocalDaemonProcess.askLimit)
      let running = Configuration(cmap: map, release: release, besides: other)
      return (running, try cluster.state(within: LocalDaemonProcess.askLimit))
    } catch {
      throw CommandError(.daemon, "cannot read what the running corosync has loaded: \(error)")
    }
    #else
    throw CommandError(.daemon, "this build of corosync-edit lacks the corosync client libraries")
    #endif
  }
}
