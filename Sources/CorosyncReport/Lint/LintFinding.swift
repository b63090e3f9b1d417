public import CorosyncConf

/// A finding with everything that a report says about it, so that the file's content is not needed
/// again.
public struct LintFinding: Sendable, Hashable {
  /// The file as it was named; `-` for the standard input.
  public let file: String

  /// The rule that found it.
  public let rule: RuleID
  /// The severity of the finding.
  public let severity: Diagnostic.Severity
  /// The place of the finding.
  public let span: SourceSpan

  /// The error message, in one clause without a full stop; values from the file are escaped.
  public let message: String

  /// Other places that explain the finding, in reading order; may be empty.
  public let notes: [Note]

  /// Repairs, the best one first; may be empty.
  public let fixes: [Fix]

  /// The stage at which the daemon refuses the file because of this fault; nil if it accepts the
  /// file.
  public let stage: RuleStage?

  /// The line in which ``span`` starts.
  public let excerpt: Excerpt

  /// Identifies the finding even after the lines around it change.
  public let fingerprint: Fingerprint

  /// The number of later findings of the same kind that were only counted, because there are too
  /// many.
  let unmadeCount: Int
}

extension LintFinding {
  /// Another place that a finding refers to.
  public struct Note: Sendable, Hashable {
    /// The file of that place, which may differ from that of the finding.
    public let file: String
    /// The place that the note is about.
    public let span: SourceSpan
    /// The explanation, in one clause.
    public let message: String
    /// The line to show with the note.
    public let excerpt: Excerpt

    init(_ note: Diagnostic.Note, in document: Document, _ secrets: Secrets, file: String) {
      self.file = file
      span = SourceSpan(note.range, in: document)
      message = note.message
      excerpt = Excerpt(note.range, in: document, secrets)
    }
  }

  /// A repair for the finding.
  public struct Fix: Sendable, Hashable {
    /// The repair as an imperative.
    public let title: String

    /// True if the repair keeps the file's meaning, or restores what was certainly meant.
    public let isSafe: Bool

    /// True if the daemon loads different keys or values afterwards, or accepts a file that it
    /// refused.
    public let changesMap: Bool

    /// The edits of the repair.
    ///
    /// Empty if their text would show a secret; then only this package can apply the repair.
    public let edits: [Edit]
  }

  /// A part of a repair, which replaces some text.
  public struct Edit: Sendable, Hashable {
    /// The place of the old text.
    public let span: SourceSpan
    /// The new text; may be empty.
    public let text: String
  }
}

extension LintFinding {
  /// Returns findings that did not come from a ``Linter`` in the form of those that do.
  package static func all(_ findings: [Diagnostic], in document: Document, file: String) -> [Self] {
    let secrets = Secrets(in: document)
    var fingerprints = FingerprintMaker(document, identity: file)
    return findings.map {
      LintFinding($0, in: document, secrets, file: file, fingerprint: fingerprints.next(for: $0))
    }
  }

  init(
    _ finding: Diagnostic, in document: Document, _ secrets: Secrets, file: String,
    fingerprint: Fingerprint, otherNotes: [Note] = []
  ) {
    self.file = file
    rule = finding.rule
    severity = finding.severity
    span = SourceSpan(finding.range, in: document)
    message = finding.message
    notes = finding.notes.map { Note($0, in: document, secrets, file: file) } + otherNotes
    fixes = finding.fixIts.map { Fix($0, in: document, secrets) }
    // The daemon accepts a file that only has warnings.
    if finding.severity == .error, let stage = LintRules.stage(of: finding.rule),
      stage.isDaemonRefusal
    {
      self.stage = stage
    } else {
      stage = nil
    }
    excerpt = Excerpt(finding.range, in: document, secrets)
    self.fingerprint = fingerprint
    unmadeCount = finding.unmadeCount
  }
}

extension LintFinding.Fix {
  fileprivate init(_ fixIt: Diagnostic.FixIt, in document: Document, _ secrets: Secrets) {
    title = fixIt.title
    isSafe = fixIt.isSafe
    changesMap = fixIt.changesMap
    let shown = secrets.areTold(by: fixIt.edits) ? [] : fixIt.edits
    edits = shown.map { edit in
      LintFinding.Edit(
        span: SourceSpan(edit.range, in: document),
        text: String(decoding: edit.replacement, as: UTF8.self))
    }
  }
}

extension Secrets {
  /// Returns true if the text of an edit contains a part of a secret.
  func areTold(by edits: [SourceEdit]) -> Bool {
    edits.contains { edit in
      let text = String(decoding: edit.replacement, as: UTF8.self)
      return hidden(in: text) != text
    }
  }
}
