public import ArgumentParser
public import CorosyncConf
import CorosyncReport
import CorosyncRuntime
import CorosyncSafeEdit
import CorosyncStore
import SystemPackage

struct FmtCommand: CommandWithConsole {
  static let configuration = CommandConfiguration(
    commandName: "fmt",
    abstract: "Format files: only indentation, spacing and line endings change.",
    discussion: """
      Keys, values and comments stay. In a directory, fmt takes the files that lint checks, except \
      templates. The file of the running corosync is not written; for that file, \
      use "fmt - <FILE >NEW" and "apply NEW".

        corosync-edit fmt corosync.conf
      """)

  @OptionGroup var input: InputFileListOptions

  @Flag(help: "Write nothing; list the files that would change, and fail if there is one.")
  var check = false

  @Flag(help: "Write nothing; print the changes as a unified diff.")
  var diff = false

  @Flag(help: "Skip the named files that \"fmt .\" would not pick; for hooks.")
  var discover = false

  @OptionGroup var layout: FileLayoutOptions
  @OptionGroup var target: ReleaseOptions
  @OptionGroup var shown: ConsoleOptions

  var console: Console { shown.console }

  func validate() throws { try input.requireFile() }

  func run() throws {
    let release = target.release
    let settings = RepositorySettings()
    let found = FilesToFormat(at: input.all, settings, discovers: discover)
    console.complain(found.warnings.map { "warning: \($0)" })
    console.complain(found.failures.map { "error: \($0)" })
    var worst: ExitStatus = found.failures.isEmpty ? .done : .files
    for path in found.files {
      let status: ExitStatus
      do {
        let layout = settings.layout(of: path, chosen: self.layout.indent)
        status = try format(path, as: layout, for: release)
      } catch {
        guard let failure = CommandError(error) else { throw error }
        console.complain(failure)
        status = failure.status
      }
      if status.rawValue > worst.rawValue { worst = status }
    }
    if found.files.isEmpty, found.failures.isEmpty {
      console.note("nothing to format: templates and excluded paths are skipped")
    }
    try worst.throwUnlessDone()
  }

  /// Lays out a file, or the standard input for `-`; returns the exit status.
  private func format(_ path: String, as layout: Layout, for release: Release) throws -> ExitStatus
  {
    let name = InputReader.name(of: path)
    let file = path == "-" ? nil : try ConfigurationFile(path: FilePath(name: path))
    let snapshot = try file?.read()
    let old =
      if let snapshot {
        try InputReader.withinLimit(snapshot.bytes, of: path)
      } else {
        try InputReader.read(path)
      }
    guard let new = formatted(Document(old, release: release), at: path, as: layout) else {
      return .refused
    }
    let isFilter = path == "-" && !check && !diff
    if isFilter {
      console.output(bytes: new)
      return .done
    }
    if new == old { return .done }
    if diff {
      let difference = UnifiedDiff(from: old, to: new, path: FilesToFormat.pathForPatch(name))
      console.output(bytes: difference.bytes(escaping: console.isTerminal))
      return check ? .refused : .done
    }
    if check {
      console.output(escaped(name))
      return .refused
    }
    // Only the standard input has no file, and all of its cases have returned above.
    guard let file, let snapshot else { return .done }
    if let reason = try reasonNotToWrite(file) { throw CommandError(.refused, reason) }
    console.complain(try file.replace(with: new, over: snapshot).map { "warning: \($0)" })
    console.note("formatted \(escaped(path))")
    return .done
  }

  /// Returns the new content; nil, after showing the reason, if the file can't be formatted.
  private func formatted(_ document: Document, at path: String, as layout: Layout) -> [UInt8]? {
    do {
      if TemplateCheck.extensions.contains(FilePath(path).extension ?? "") {
        throw EditError.refused("this is a template", instead: "change it by hand")
      }
      if let objection = document.objection(to: .rewrite) { throw objection }
      return try FormatDocument(layout).apply(to: document).bytes
    } catch {
      let name = InputReader.name(of: path)
      console.complain(FindingText(path: name, document: document).syntaxErrors)
      console.complain("error: \(escaped(name)): \(error)")
      return nil
    }
  }

  /// The reason why the file may not be written directly; nil if it may.
  private func reasonNotToWrite(_ file: ConfigurationFile) throws(StoreError) -> String? {
    guard let use = try LiveFileUse(of: file.realPath) else { return nil }
    let advice =
      "lay out a copy with \"\(command: "corosync-edit fmt - <\(file.path) >NEW")\" and put it in place with "
      + "\"\(command: "corosync-edit apply NEW --file \(file.path)")\""
    return "\"\(escaped(file.path.string))\" \(use); \(advice)"
  }
}

struct FileLayoutOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "The indentation for each level: tab, or a number of spaces, 0 to 16.",
      discussion: "Default: \"indent\" in the settings file .corosync-edit, else tab.",
      valueName: "width"))
  var indent: Layout.Indentation?
}

extension Layout.Indentation: ExpressibleByArgument {
  public init?(argument: String) { self.init(argument) }
}
