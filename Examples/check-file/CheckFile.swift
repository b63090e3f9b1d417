import ArgumentParser
import CorosyncConf

/// Prints the findings of the rules in each configuration; exits with status 1 if one is an error.
@main
struct CheckFile: ParsableCommand {
  @Argument(help: "The configurations.")
  var files: [String]

  @Option(help: "The corosync version to check against, such as 3.1.7.")
  var corosync = Release.newest.description

  func run() throws {
    guard let release = Release(corosync) else {
      throw ValidationError("\"\(corosync)\" is no release")
    }
    var hasErrors = false
    for file in files {
      let document = try Document(contentsOfFile: file, release: release)
      for finding in RuleSet.standard.check(Configuration(document)) {
        hasErrors = hasErrors || finding.severity == .error
        show(finding, in: document, file)
      }
    }
    if hasErrors { throw ExitCode(1) }
  }

  private func show(_ finding: Diagnostic, in document: Document, _ file: String) {
    let place = document.position(of: finding.range.lowerBound)
    print("\(file):\(place): \(finding.severity.rawValue): \(finding.message) [\(finding.rule)]")
    for note in finding.notes {
      print("\(file):\(document.position(of: note.range.lowerBound)): note: \(note.message)")
    }
  }
}
