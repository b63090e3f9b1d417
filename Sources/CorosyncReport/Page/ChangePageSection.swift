import CorosyncConf

/// The section about the effects of a change, in the words of its plan.
struct ChangePageSection {
  let change: ClusterPage.Change

  /// The file that would be replaced.
  let file: String

  var html: HTML {
    let new: HTML =
      if change.findings.isEmpty {
        ""
      } else {
        "<h3>New findings</h3>\n\(HTMLFindingList(change.findings).html)"
      }
    return section(
      "change", "Effect of the change",
      """
      <p class="muted">From <span class="path">\(escaped(file))</span> to \
      <span class="path">\(escaped(change.file))</span></p>
      <ul class="plan">
      \(groups.map { item($0) })
      </ul>
      \(new)
      """, look: "wide")
  }

  /// The sentences, each with the lines that belong to it.
  private var groups: [[String]] {
    change.lines.reduce(into: []) { groups, line in
      if line.hasPrefix(" "), let last = groups.indices.last {
        groups[last].append(line)
      } else {
        groups.append([line])
      }
    }
  }

  private func item(_ lines: [String]) -> HTML {
    let rest = lines.dropFirst().map { line -> HTML in
      "<li>\(String(line.trimmingPrefix { $0 == " " }))</li>"
    }
    let list: HTML = rest.isEmpty ? "" : "\n<ul>\n\(rest)\n</ul>"
    return "<li>\(sentence(lines[0]))\(list)</li>"
  }

  /// Returns a sentence, whose first word is highlighted if it is an alarm.
  private func sentence(_ text: String) -> HTML {
    guard let word = ["refused:", "danger:", "warning:"].first(where: text.hasPrefix) else {
      return "\(text)"
    }
    return "<strong class=\"bad\">\(word)</strong>\(String(text.dropFirst(word.count)))"
  }
}
