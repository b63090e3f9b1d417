public import CorosyncConf

/// A web page about a cluster: its nodes and links, the failures that it survives, its timers, the
/// findings in its file, and the effect of a change.
///
/// The page is a single HTML document without scripts, which loads nothing from elsewhere. It
/// follows the reader's choice of a light or a dark page, has no secrets, and escapes all text of
/// the file.
public struct ClusterPage: Sendable {
  /// The predicted effects of replacing the file by another one.
  public struct Change: Sendable {
    /// The name of the new file, as it was given.
    public let file: String

    /// The effects in words, a sentence each; a line that starts with spaces belongs to the one
    /// before.
    public let lines: [String]

    /// The findings about the new file that the old file did not have.
    public let findings: [LintFinding]

    let plan: Plan

    /// Creates a change between two files with their reports; `lines` are the plan in words.
    public init(_ plan: Plan, lines: [String], from old: FileReport, to new: FileReport) {
      let known = Set(old.findings.map(\.fingerprint))
      file = new.file
      self.plan = plan
      self.lines = lines
      findings = new.findings.filter { !known.contains($0.fingerprint) }
    }
  }

  let configuration: Configuration
  let report: FileReport
  let drawing: Drawing
  let change: Change?

  /// The running cluster, from which the failures start; nil if no daemon was asked.
  package var live: LiveQuorum?

  /// The nodes, links, device and daemon that have failed, one clause each.
  private var outages: [String]

  /// The time at which the page was made, in words.
  let time: String

  /// Creates the page about a configuration, with the findings of linting its file.
  ///
  /// `state` is the state of the running cluster; nil if no daemon was asked.
  public init(
    _ configuration: Configuration, report: FileReport, state: ClusterState? = nil,
    change: Change? = nil, time: String
  ) {
    self.configuration = configuration.withoutSecrets
    self.report = report
    self.change = change
    self.time = time
    drawing = Drawing(configuration, state: state)
    let isDeviceSilent = drawing.device?.isVoting == false
    outages =
      Self.outages(in: drawing) + (isDeviceSilent ? ["the quorum device does not vote"] : [])
    live = state.map { state in
      LiveQuorum(
        state, running: QuorumSettings(configuration.withoutSecrets).withOptions(of: state.quorum))
    }
  }

  /// Adds the finding that this is the file of a node whose corosync could not be asked.
  package mutating func noteUnaskedDaemon(because reason: String) { outages.append(reason) }

  /// The page as HTML; making it takes as long as making a `QuorumSurvey`.
  public var html: String {
    let failures = FailuresPageSection(configuration, live: live)
    let version = configuration.totem.configVersion.map { "config_version \($0.value)" }
    let page: HTML = """
      <!DOCTYPE html>
      <html lang="en">
      <head>
      <meta charset="utf-8"/>
      <meta name="viewport" content="width=device-width, initial-scale=1"/>
      <meta name="color-scheme" content="light dark"/>
      <title>\(drawing.title): corosync cluster</title>
      <style>
      \(HTML(markup: PageStyle.sheet))</style>
      </head>
      <body>
      <header>
      <h1>\(drawing.title)</h1>
      <p>\(drawing.summary)</p>
      <p class="muted"><span class="path">\(escaped(report.file))</span> · \
      \(version ?? "no config_version") · \(time)</p>
      \(summary(failures))
      </header>
      <main>
      \(sections(failures))
      </main>
      </body>
      </html>

      """
    return page.markup
  }

  private func sections(_ failures: FailuresPageSection) -> [HTML] {
    [
      change.map { ChangePageSection(change: $0, file: report.file).html },
      PicturePageSection(drawing: drawing).html,
      failures.html,
      TimerPageSection(configuration: configuration).html,
      section(
        "findings", "Findings", findings,
        look: report.findings.isEmpty ? "" : "wide"),
    ].compactMap(\.self)
  }

  private static func outages(in drawing: Drawing) -> [String] {
    drawing.nodes.flatMap { node -> [String] in
      if node.presence == .away { return ["\(node.label) is offline"] }
      return zip(drawing.links, node.stations).compactMap { link, station in
        station.state == .down ? "link \(link.number) to \(node.label) is down" : nil
      }
    }
  }

  private var findings: HTML {
    let ofFile = HTMLFindingList(report.findings).html
    if outages.isEmpty { return ofFile }
    var parts = outages.map { outage -> HTML in "<p class=\"bad\">\(outage)</p>" }
    if !report.findings.isEmpty { parts.append(ofFile) }
    return "\(parts)"
  }

  /// The most important answers, each with a link to its section.
  private func summary(_ failures: FailuresPageSection) -> HTML {
    var facts: [HTML] = []
    if let change { facts.append(fact(about: change.plan)) }
    facts.append(factAboutQuorum(failures))
    facts.append(factAboutFindings)
    return "<ul class=\"facts\">\n\(facts)\n</ul>"
  }

  private func factAboutQuorum(_ failures: FailuresPageSection) -> HTML {
    let text =
      if drawing.isLive, let running = drawing.quorumText {
        running
      } else if failures.isRefused {
        "corosync refuses the file"
      } else {
        // Without a change, the state "after" it is that of the file.
        QuorumEffect(from: failures.settings, to: failures.settings).after.description
          + ", if nothing is down"
      }
    let hasLostQuorum = drawing.quorum?.isQuorate == false
    return fact("survives", "Quorum", text, hasLostQuorum || failures.isRefused ? "bad" : "")
  }

  private var factAboutFindings: HTML {
    // An outage counts as an error. Of two severities, the more severe one sorts first.
    let worst = outages.isEmpty ? report.findings.map(\.severity).min() : .error
    let look =
      switch worst {
      case nil: "good"
      case .error: "bad"
      default: "doubtful"
      }
    return fact("findings", "Findings", counts, look)
  }

  private func fact(about plan: Plan) -> HTML {
    // `accepted` hazards are those that a reload accepts, although they harm the cluster.
    let isDangerous = plan.hazards.contains { $0.kind == .accepted }
    let text =
      if plan.isReloadRefused {
        "a reload refuses it"
      } else if isDangerous {
        "a reload accepts it, but it is harmful"
      } else {
        "a reload accepts it"
      }
    return fact("change", "The change", text, plan.isReloadRefused || isDangerous ? "bad" : "good")
  }

  private var counts: String {
    var words = [Diagnostic.Severity.error, .warning].compactMap { severity in
      let count = report.count(of: severity)
      return count == 0 ? nil : counted(count, severity.rawValue)
    }
    let parts = drawing.device?.isVoting == false ? "nodes, links or devices" : "nodes or links"
    // Up to two outages are named; more are only counted.
    words += outages.count > 2 ? ["\(outages.count) \(parts) are down"] : outages
    return words.isEmpty ? "nothing found" : words.joined(separator: ", ")
  }

  /// Returns an item of the summary; `id` is that of its section, and `look` a class of the style.
  private func fact(_ id: String, _ title: String, _ text: String, _ look: String) -> HTML {
    "<li><a href=\"#\(id)\">\(title)</a> <span class=\"\(look)\">\(text)</span></li>"
  }
}
