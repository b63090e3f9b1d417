import CorosyncConf
import CorosyncSafeEdit
import CorosyncStore

/// The result of `recover --dry-run` for changes and series.
struct RecoveryPreviewText {
  let preview: RecoveryPreview
  let direction: SeriesDirection

  var lines: [String] {
    let work = preview.changes.map(line) + (preview.series.map(lines) ?? [])
    return work.isEmpty ? ["no interrupted change found"] : work + ["dry run: nothing was written"]
  }

  var json: JSONObject {
    let steps = preview.series?.steps?.map { step -> JSONObject in
      ["number": step.number, "title": step.title]
    }
    return [
      "result": "dry-run", "openChanges": preview.changes.map { "\($0.id)" },
      "purpose": preview.series?.purpose, "steps": steps ?? [],
    ]
  }

  private func line(for change: JournalEntry) -> String {
    let otherwise = direction == .stay ? "closed" : "rolled back"
    return "change \(change.id) is not finished; it would be verified, or else \(otherwise)"
  }

  private func lines(for series: RecoveryPreview.Series) -> [String] {
    let subject = "\"\(escaped(series.purpose))\" was left unfinished"
    guard let steps = series.steps, !steps.isEmpty else {
      return ["\(subject); only its record would be closed"]
    }
    let fate =
      switch direction {
      case .onward: "made"
      case .back: "rolled back"
      case .stay: "cancelled"
      }
    return ["\(subject); these steps would be \(fate):"]
      + steps.map { "  \($0.number). \(escaped($0.title))" }
  }
}
