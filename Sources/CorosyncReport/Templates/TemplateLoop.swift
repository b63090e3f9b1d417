/// What the opening tag of a loop says about its iterations.
struct TemplateLoop {
  /// The loop variables; nil if they are implicit, so that any expression may depend on them.
  private(set) var variables: Set<String>?

  /// The expressions that count the iterations, without blanks, and their first values.
  var counters: [String: Int] = [:]

  /// True if the loop may be meant to pick a single element.
  var isSelective: Bool

  private static let selectingWords: Set<String> = [
    "if", "select", "selectattr", "reject", "rejectattr", "filter", "find_all", "grep", "first",
    "last", "take", "intersect", "difference",
  ]

  private static let iterators: Set<String> = [
    "each", "each_with_index", "each_index", "each_pair", "each_key", "each_value", "with_index",
    "times", "upto", "map",
  ]

  /// Reads the opening tag; nil if it opens another kind of Ruby block.
  init?(_ code: TemplateCode) {
    let lexemes = code.lexemes[...]
    let hasSlice = zip(lexemes, lexemes.dropFirst()).contains { $0 == ":" && Int($1) != nil }
    isSelective = hasSlice || lexemes.contains(where: Self.selectingWords.contains)
    if lexemes.first == "for", let keyword = lexemes.firstIndex(of: "in") {
      readFor(names: lexemes[1..<keyword], list: lexemes[(keyword + 1)...])
    } else if let iterator = lexemes.lastIndex(where: Self.iterators.contains) {
      readBlock(list: lexemes[..<iterator].dropLast(), call: lexemes[iterator...])
    } else if lexemes.first != "range" {
      return nil
    }
  }

  /// Reads `for NAMES in LIST`.
  private mutating func readFor(names: ArraySlice<String>, list: ArraySlice<String>) {
    variables = TemplateCode.variables(in: names).union(["loop", "forloop"])
    if list.first == "[", !list.contains(",") { isSelective = true }
    // Mako, whose statements end with a colon, counts differently.
    if list.last != ":" { counters = ["loop.index": 1, "loop.index0": 0] }
    counters["\(list.joined()).index(\(names.joined()))"] = 0
    guard list.starts(with: ["range", "("]), list.last == ")", !isSelective else { return }
    let arguments = list.dropFirst(2).split(separator: ",")
    if arguments.count == 1 { counters[names.joined()] = 0 }
    if arguments.count == 2 {
      counters[names.joined()] = Int32(arguments[0].joined()).map(Int.init)
    }
  }

  /// Reads `LIST.each do |NAMES|`; `call` starts at the iterator.
  private mutating func readBlock(list: ArraySlice<String>, call: ArraySlice<String>) {
    let parts = call.split(separator: "|", omittingEmptySubsequences: false)
    guard parts.count == 3, let lastName = parts[1].last else { return }
    variables = TemplateCode.variables(in: parts[1])
    let hasIndex = parts[1].contains(",")
    switch parts[0].dropLast().joined() {
    case "each_index", "times": counters[lastName] = 0
    case "each_with_index", "with_index", "with_index(0)": if hasIndex { counters[lastName] = 0 }
    case "with_index(1)": if hasIndex { counters[lastName] = 1 }
    case "each": counters["\(list.joined()).index(\(lastName))"] = 0
    default: break
    }
  }
}
