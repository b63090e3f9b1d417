package import CorosyncConf

/// The differences in the meaning of two files; it is encoded as `diff --format json` prints it.
package struct FileComparison {
  package enum Difference: String {
    /// All bytes are equal, or, if one side is the running daemon, all compared keys are.
    case same
    /// Only comments, layout or order differ.
    case layout
    /// The files have different meanings.
    case meaning
  }

  /// A configuration with the name of its file.
  package struct Side {
    package let name: String
    package let configuration: Configuration

    package init(name: String, _ configuration: Configuration) {
      self.name = name
      self.configuration = configuration
    }

    /// True if corosync can't read the file, so that there is nothing to compare.
    package var isUnreadable: Bool {
      RuleSet.daemonOnly.check(configuration).contains {
        RuleSet.daemonOnly.stage(of: $0.rule) == .parse && $0.severity == .error
      }
    }
  }

  package let old: Side
  package let new: Side
  package let plan: Plan
  package let difference: Difference

  /// The change, if both sides are whole files; nil if one is the map of a running daemon.
  private let changeOfFiles: HazardSubject?

  /// Compares two files.
  ///
  /// - Parameters:
  ///   - old: The file before the change.
  ///   - new: The file after the change.
  ///   - subject: The same change with a profile or a running cluster; nil if there is neither.
  ///   - compared: The sections to compare if a side is the map of a running daemon; else nil.
  package init(
    from old: Side, to new: Side, subject: HazardSubject? = nil, in compared: Set<String>? = nil
  ) {
    self.old = old
    self.new = new
    let subject = subject ?? HazardSubject(from: old.configuration, to: new.configuration)
    plan = Plan(subject, in: compared)
    changeOfFiles = compared == nil ? subject : nil
    let isSame = old.configuration.document.bytes == new.configuration.document.bytes
    let changesKeys = !plan.items.isEmpty || plan.oldVersion != plan.newVersion
    if isSame {
      difference = .same
    } else if changesKeys || new.isUnreadable {
      difference = .meaning
    } else {
      // The map of the running daemon has no layout that could differ.
      difference = compared == nil ? .layout : .same
    }
  }
}

extension FileComparison {
  /// True if the files differ, and the new one lacks the higher `config_version` that this needs.
  fileprivate var needsHigherVersion: Bool {
    guard difference != .same, let oldVersion = plan.oldVersion else { return false }
    return plan.newVersion.map { $0 <= oldVersion } ?? (oldVersion > 0)
  }
}

// MARK: The verdict

extension FileComparison {
  /// The hazards that `lint --base` finds too, and the notices of the plan.
  private var hazards: [Hazard] {
    guard let changeOfFiles, !new.isUnreadable else { return plan.hazards }
    return HazardsOfFiles(subject: changeOfFiles, file: new.name).completing(plan.hazards)
  }

  /// The errors that the new file has, and the old one has not.
  private var addedErrors: [Diagnostic] {
    guard let options = changeOfFiles?.options else { return [] }
    func errors(in side: Side) -> [Diagnostic] {
      RuleSet.standard.check(side.configuration, options: options).filter { $0.severity == .error }
    }
    let found = errors(in: new)
    return found.isEmpty ? [] : found.separated(known: errors(in: old)).new
  }
}

extension FileComparison: Encodable {
  package func encode(to encoder: any Encoder) throws {
    let hazards = hazards
    let addedErrors = addedErrors
    let isRefused = plan.isRefused || !addedErrors.isEmpty || hazards.contains(where: \.isRefused)
    let ofDaemon = plan.refusals + plan.startFaults
    let findings = (ofDaemon + addedErrors.separated(known: ofDaemon).new).map {
      JSONObject($0, in: new.configuration.document, file: new.name)
    }
    let steps = PlanText(plan, from: old.configuration, to: new.configuration).steps
    let json: JSONObject = [
      "old": old.name, "new": new.name, "difference": difference.rawValue,
      "oldVersion": plan.oldVersion, "newVersion": plan.newVersion,
      "needsHigherVersion": needsHigherVersion, "isRefused": isRefused,
      "changes": plan.steps.map { JSONObject($0) }, "plan": JSONObject(plan, steps: steps),
      "hazards": hazards.map { JSONObject($0, isRefused: $0.isRefused) },
      "findings": findings,
    ]
    try json.encode(to: encoder)
  }
}
