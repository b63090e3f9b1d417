import CorosyncConf

/// Makes plain files from the variants of two versions of a template, line for line.
///
/// The same expression gives a node the same nodeid, name or address in both files.
struct TemplateSamples {
  private struct Expression: Hashable {
    let code: [UInt8]

    /// Tells the iterations of a loop apart.
    let occurrence: Int
  }

  private let omitted: Set<String>
  private var numbers: [Expression: Int] = [:]

  /// The keys at `paths` are left out of the files.
  init(omitting paths: Set<String>) { omitted = paths }

  mutating func file(of variant: ComparedTemplate.Variant) -> Configuration {
    let document = variant.document
    var occurrences: [[UInt8]: Int] = [:]
    var bytes: [UInt8] = []
    var position = 0
    func replace(_ range: Range<Int>, with text: String) {
      bytes += document.bytes[position..<range.lowerBound] + text.utf8
      position = range.upperBound
    }
    for setting in variant.settings.all {
      if omitted.contains(setting.path) {
        replace(setting.line.content, with: "")
      } else if variant.text.facts(of: setting.line).unknown != .nothing {
        let code = setting.form.text
        let expression = Expression(code: code, occurrence: occurrences[code, default: 0])
        guard let sample = sample(of: expression, at: setting.path) else { continue }
        occurrences[code] = expression.occurrence + 1
        replace(setting.line.value, with: sample)
      }
    }
    return Configuration(Document(bytes + document.bytes[position...], release: document.release))
  }

  /// Returns nil unless the key identifies a node.
  private mutating func sample(of expression: Expression, at path: String) -> String? {
    guard path.hasPrefix("nodelist.node.") else { return nil }
    let number = numbers[expression] ?? numbers.count + 1
    numbers[expression] = number
    // Literal values are unlikely to be among these; 198.18.0.0/15 is reserved for benchmarks.
    if path.hasSuffix(".nodeid") { return "\(30_000 + number)" }
    if path.hasSuffix("_addr") { return "198.18.\(number / 250).\(number % 250 + 1)" }
    return path.hasSuffix(".name") ? "NAME-\(number)" : nil
  }
}
