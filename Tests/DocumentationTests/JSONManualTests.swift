import CorosyncConf
import TestSupport
import Testing

/// Compares corosync-edit-json(8) with the code that writes JSON.
///
/// Many fields appear only on a cluster in trouble, so the names are read from the sources.
struct JSONManualTests {
  private let manual: [Substring]

  init() throws { manual = try Repository.lines("Documentation/man/corosync-edit-json.8") }

  /// The words behind a macro, such as `Va`, in some lines of the manual.
  private func words(after macro: String, in lines: some Sequence<Substring>) -> Set<String> {
    let marked = lines.filter { $0.hasPrefix(".\(macro) ") || $0.hasPrefix(".It \(macro) ") }
    let words = marked.flatMap { $0.split { " .[](),;:".contains($0) } }
    return Set(words.map(String.init)).subtracting(["It", macro])
  }

  /// The lines that grep(1) finds in the sources, without the formats that have other pages.
  private func search(_ options: String...) throws -> [String] {
    let left = ["--exclude-dir=LanguageServer", "--exclude-dir=Output", "--include=*.swift"]
    return try CommandProcess.run(["grep", "-r"] + options + left + [Repository.path("Sources")])
      .lines
  }

  /// The keys of all `JSONObject` literals.
  private func fieldsOfLiterals() throws -> [String] {
    let key = #"(^|[\[,]) *"\K[a-z][A-Za-z]*(?=":)"#
    let files = try search("-l", "JSONObject")
    return try CommandProcess.run(["grep", "-ohP", key] + files).lines
  }

  /// The stored properties of the structs whose encoding the compiler writes.
  private func fieldsOfStructs() throws -> [String] {
    let body = #"(?ms)^( *)[a-z ]*struct (?!MergedJSON)\w+: (Sendable, )?Encodable\b.*?^\1\}\n"#
    let structs = try search("-ohzP", body).joined(separator: "\n").split(separator: "\0")
    return structs.filter { !$0.contains("func encode(") }.flatMap { text in
      let lines = text.drop(while: \.isNewline).split(separator: "\n")
      let depth = (lines.first?.prefix { $0 == " " }.count ?? 0) + 2
      return lines.compactMap { line -> String? in
        let words = line.split(separator: " ").drop { ["public", "package"].contains($0) }
        guard line.prefix(while: { $0 == " " }).count == depth, !line.contains("{"),
          words.first == "let" || words.first == "var"
        else { return nil }
        return words.dropFirst().first.map { String($0.dropLast()) }
      }
    }
  }

  @Test func `it has every field, and no other`() throws {
    let printed = Set(try fieldsOfLiterals() + fieldsOfStructs())
    let described = words(after: "Va", in: manual).subtracting(["config_version"])
    #expect(printed.subtracting(described) == [])
    #expect(described.subtracting(printed) == [])
  }

  @Test func `it has every effect of a change`() {
    let part = manual.drop { $0 != ".Ss Effects" }.prefix { $0 != ".El" }
    #expect(words(after: "Cm", in: part) == Set(ChangeEffect.allCases.map(\.rawValue)))
  }

  /// A command that runs a job makes a `JobReporter`; `recover` only continues one, and a repair
  /// has its own JSON.
  @Test func `it names as many jobs as there are commands with one`() throws {
    let commands = try search("-l", "JobReporter(").filter {
      $0.contains("/Commands/") && !$0.hasSuffix("/RecoverCommand.swift")
        && !$0.hasSuffix("/DoctorCommand.swift")
    }
    let part = manual.drop { $0 != ".Sh JOBS" }.prefix { !$0.hasPrefix(".Bl ") }
    #expect(part.count { $0.hasPrefix(".Cm ") } == commands.count, "\(commands)")
  }
}
