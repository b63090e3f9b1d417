import CorosyncConf

/// The lines of a template, in terms that can be compared with those of another version.
struct ComparedTemplate {
  /// A line with a key.
  struct Setting {
    /// The text of a line, and the conditions and loops under which it is written.
    struct Form: Hashable {
      /// A hash of the code of these conditions and loops, by which two versions are matched.
      let branch: Int
      let text: [UInt8]
    }

    let path: String
    let form: Form

    /// False if the value has a placeholder, or if a later line may override it.
    let isCertain: Bool

    /// The line in its variant, and the place of its value in the template.
    let line: Line
    let origin: Range<Int>
  }

  /// The settings of one variant, or of all.
  struct Settings {
    var all: [Setting] = []

    /// The hashes of the branches that are written.
    var branches: Set<Int> = []

    /// Returns the paths of the keys whose change from another version depends on variables.
    func pathsDependingOnVariables(comparedTo other: Settings) -> Set<String> {
      let commonBranches = branches.intersection(other.branches)

      /// The lines whose values are uncertain, or whose branch only one version has, by their
      /// paths.
      func uncertainForms(of settings: Settings) -> [String: [Setting.Form]] {
        let uncertain = settings.all.filter { setting in
          !setting.isCertain || !commonBranches.contains(setting.form.branch)
        }
        return Dictionary(grouping: uncertain, by: \.path).mapValues { $0.map(\.form) }
      }
      let own = uncertainForms(of: self)
      let others = uncertainForms(of: other)
      let changed = Set(own.keys).union(others.keys).filter { own[$0] != others[$0] }
      return changed.union(pathsUnderOtherConditions(than: other))
    }

    /// Returns the paths of the keys that have both left a branch and entered another one.
    private func pathsUnderOtherConditions(than other: Settings) -> [String] {
      let theirBranches = other.branchesByPath
      return branchesByPath.compactMap { path, ours in
        let theirs = theirBranches[path] ?? []
        let hasEnteredBranch = !ours.isSubset(of: theirs)
        let hasLeftBranch = !theirs.isSubset(of: ours)
        return hasEnteredBranch && hasLeftBranch ? path : nil
      }
    }

    private var branchesByPath: [String: Set<Int>] {
      Dictionary(grouping: all, by: \.path).mapValues { Set($0.map(\.form.branch)) }
    }

    func forms(at path: String) -> [Setting.Form] { all.filter { $0.path == path }.map(\.form) }
  }

  /// One text that the template can make, with one branch of each block.
  struct Variant {
    let text: TemplateVariant
    let document: Document
    let settings: Settings
  }

  let template: Template
  private(set) var variants: [Variant] = []
  private(set) var unknowns = KeysDependingOnVariables()

  /// The settings of all variants, each once, in the order of the template.
  private(set) var settings = Settings()

  /// A hash of the code around each branch, by its id.
  private var hashes: [Int: Int] = [:]

  init(_ template: Template, release: Release) {
    self.template = template
    addHashes(of: template.root, within: 0)
    let mode: TemplateExpansion.Mode =
      template.modes.contains(.twoIterations) ? .twoIterations : .onePass
    for number in 0..<template.root.variantCount {
      let text = TemplateVariant(number, of: template, mode: mode)
      let document = Document(text.bytes, release: release)
      unknowns.add(text, document)
      variants.append(
        Variant(text: text, document: document, settings: settings(of: text, document)))
    }
    settings.branches = Set(hashes.values)
    settings.all = variants.flatMap(\.settings.all).uniqued(on: \.origin)
      .sorted { $0.origin.lowerBound < $1.origin.lowerBound }
  }

  /// Returns the variant that has the most branches in common with one of another version.
  func counterpart(of other: Variant) -> Variant? {
    func distance(_ variant: Variant) -> Int {
      variant.settings.branches.symmetricDifference(other.settings.branches).count
    }
    return variants.min { distance($0) < distance($1) }
  }

  /// Records the hashes of a branch and of those within it; `outer` is that of the branch around
  /// it.
  private mutating func addHashes(of branch: Template.Branch, within outer: Int) {
    let hash = [outer, branch.conditionHash].hashValue
    hashes[branch.id] = hash
    for case .block(let branches) in branch.parts {
      for inner in branches { addHashes(of: inner, within: hash) }
    }
  }

  private func settings(of text: TemplateVariant, _ document: Document) -> Settings {
    let prefixes = document.sectionPrefixes
    // The names of the keys below the current line, by the index of their section.
    var laterKeys: [Int: Set<String>] = [:]
    var lastFirst: [Setting] = []
    // Going backwards shows which lines a later one of the same section overrides.
    for line in document.lines.reversed() where line.kind == .pair {
      let facts = text.facts(of: line)
      let key = document.text(line.name)
      let isLastOfKey = laterKeys[line.section, default: []].insert(key).inserted
      let origin = text.origin(of: line.value)
      let source = template.bytes[text.origin(of: line.name)] + template.bytes[origin]
      let form = Setting.Form(branch: hashes[facts.branch] ?? 0, text: Self.normalized(source))
      lastFirst.append(
        Setting(
          path: prefixes[line.section] + key, form: form,
          isCertain: isLastOfKey && facts.unknown == .nothing, line: line, origin: origin))
    }
    return Settings(
      all: lastFirst.reversed(), branches: Set(text.lines.compactMap { hashes[$0.branch] }))
  }

  /// Returns a part of the template without white space, and with one kind of quotes.
  private static func normalized(_ source: ArraySlice<UInt8>) -> [UInt8] {
    source.filter { !$0.isSpace }.map { $0.isQuote ? UInt8(ascii: "'") : $0 }
  }
}
