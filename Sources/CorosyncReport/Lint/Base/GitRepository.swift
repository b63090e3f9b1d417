import CorosyncConf
import CorosyncStore
import Glibc
import SystemPackage

/// A repository of git with checked-out files.
///
/// git runs only in ``top``. Further down, it could take tracked files for a bare repository, and
/// run the filters that these define.
struct GitRepository: Sendable, Hashable {
  private static let largestOutput = 256 << 20

  /// The directory with the files.
  let top: FilePath

  /// Finds the repository of a file; `path` is absolute and has no symbolic links.
  init(around path: FilePath) throws(InputError) {
    if PmxcfsProbe.hangs(at: path) {
      throw InputError(FileSystemError(call: "lstat", path: path, errno: .timedOut).description)
    }
    // The search for `.git` comes first. git is only asked if that fails, because within a hook it
    // reports the folder in which it runs as the top one.
    var folder = path
    while folder.removeLastComponent() {
      if folder.appending(".git").withPlatformString({ access($0, F_OK) }) == 0 {
        top = folder
        return
      }
    }
    // Without the variable, git could only find a bare repository among the files themselves.
    guard variable("GIT_DIR") != nil else {
      throw InputError("there is no such file, and no repository")
    }
    let answer = try Self.run(["rev-parse", "--show-toplevel"], in: path.removingLastComponent())
    guard answer.isSuccess, let line = answer.text.lastLine else {
      throw InputError("there is no such file, and no repository\(answer.gitReason)")
    }
    top = FilePath(line)
  }

  /// Runs git; throws only if it can't be run.
  func run(_ arguments: String...) throws(InputError) -> ExternalProgram.Result {
    try Self.run(arguments, in: top)
  }

  /// Returns the id of the commit with a name; nil if there is none.
  func commit(_ name: String) throws(InputError) -> String? {
    let answer = try run("rev-parse", "--verify", "--quiet", "--end-of-options", "\(name)^{commit}")
    // git ends with 128 if it can't use the repository, for example that of another user.
    if answer.status == 128 { throw InputError("git can't read the repository\(answer.gitReason)") }
    return answer.isSuccess ? answer.text.lastLine : nil
  }

  /// The ids of the regular files and of the symbolic links in a commit, by their paths.
  typealias Tree = (files: [String: String], links: [String: String])

  func tree(of commit: String) throws(InputError) -> Tree {
    var tree: Tree = ([:], [:])
    for entry in try read("ls-tree", "-r", "-z", commit).split(separator: 0) {
      // An entry is "MODE blob ID", a tab and the path.
      guard let tab = entry.firstIndex(of: .tab),
        let id = entry[..<tab].split(separator: .space).last?.firstWord
      else { continue }
      let path = FilePath(bytes: entry[(tab + 1)...]).name
      // The modes are 100644 and 100755 for regular files, and 120000 for symbolic links.
      if entry.has("100") { tree.files[path] = id }
      if entry.has("120") { tree.links[path] = id }
    }
    return tree
  }

  /// Returns the content of a file as a checkout would write it.
  func content(of blob: GitBlob) throws(InputError) -> [UInt8] {
    guard let path = blob.path else { return try read("cat-file", "blob", blob.id) }
    // With the escapes of such a name, git would apply no filter.
    guard FilePath(name: path).bytes.elementsEqual(path.utf8) else {
      return try convertedContent(of: blob.id, at: FilePath(name: path))
    }
    return try read("cat-file", "--filters", "--path=\(path)", blob.id)
  }

  /// Converts a file whose path can't be an argument, because it is not UTF-8.
  private func convertedContent(of id: String, at path: FilePath) throws(InputError) -> [UInt8] {
    let request = Array("\(id) ".utf8) + path.bytes + [.lineFeed]
    let answer = try Self.run(
      ["cat-file", "--batch", "--filters"], in: top, input: .bytes(request))
    // The answer is a line with the size before the conversion, the content and a line feed.
    guard answer.isSuccess, let end = answer.output.firstIndex(of: .lineFeed) else {
      throw InputError("git can't read its files\(answer.gitReason)")
    }
    return Array(answer.output[(end + 1)...].dropLast())
  }

  /// Returns the paths of the files that a checkout decrypts or converts, apart from line ends.
  func convertedPaths(among paths: Set<String>) throws(InputError) -> Set<String> {
    if paths.isEmpty { return [] }
    let answer = try Self.run(
      ["check-attr", "--stdin", "-z", "filter", "working-tree-encoding"], in: top,
      input: .bytes(paths.flatMap { FilePath(name: $0).bytes + [0] }))
    guard answer.isSuccess else { return paths }
    // An answer has three fields: the path, the attribute and its value.
    let fields = answer.output.split(separator: 0, omittingEmptySubsequences: false)
    let values = stride(from: 2, to: fields.count, by: 3).filter {
      !fields[$0].equals("unspecified")
    }
    return Set(values.map { FilePath(bytes: fields[$0 - 2]).name })
  }

  /// Returns the stored contents of many files by their ids, without those that git could not read.
  func contents(_ ids: [String]) throws(InputError) -> [String: [UInt8]] {
    if ids.isEmpty { return [:] }
    let request = Array(Set(ids).map { "\($0)\n" }.joined().utf8)
    var rest = try Self.run(["cat-file", "--batch"], in: top, input: .bytes(request)).output[...]
    var contents: [String: [UInt8]] = [:]
    // An answer is a line "ID blob SIZE", the content and a line feed; or a line "ID missing".
    while let end = rest.firstIndex(of: .lineFeed) {
      let header = rest[..<end].split(separator: .space).map(\.firstWord)
      rest = rest[(end + 1)...]
      guard header.count == 3, let size = Int(header[2]) else { continue }
      let isCutOff = size >= rest.count
      if isCutOff { break }
      contents[header[0]] = Array(rest.prefix(size))
      rest = rest.dropFirst(size + 1)
    }
    return contents
  }

  /// Returns the output of a command that reads objects, which a partial clone may lack.
  private func read(_ arguments: String...) throws(InputError) -> [UInt8] {
    let answer = try Self.run(arguments, in: top)
    if answer.isSuccess { return answer.output }
    // The remote of a partial clone is marked as its "promisor".
    guard let remote = try remote(),
      try run("config", "--bool", "remote.\(remote).promisor").text.lastLine == "true"
    else { throw InputError("git can't read its files\(answer.gitReason)") }
    throw InputError(
      "this partial clone lacks its files, and git could not fetch them; run: "
        + "\(command: "git fetch --refetch --no-filter \(remote)")")
  }

  func isShallow() throws(InputError) -> Bool {
    try run("rev-parse", "--is-shallow-repository").text.lastLine == "true"
  }

  /// Returns the remote from which the repository was cloned; nil if it has none.
  func remote() throws(InputError) -> String? {
    let names = try run("remote").text.split(separator: "\n").map(String.init)
    return names.contains("origin") ? "origin" : names.first
  }

  /// Returns the end of a message that says how to fetch missing history.
  ///
  /// If `name` is the full id of a commit, the command fetches that commit, and otherwise all
  /// branches.
  func adviceToFetch(_ name: String = "") throws(InputError) -> String {
    guard let remote = try remote() else { return "; add a remote that has it, and fetch it" }
    let options = try isShallow() ? ["--unshallow"] : []
    // An id is fetched by itself, because after a forced push its commit may be on no branch.
    let isID = name.count >= 40 && name.allSatisfy(\.isHexDigit)
    let wanted = isID ? name : "+refs/heads/*:refs/remotes/\(remote)/*"
    let words = ["git", "fetch"] + options + [remote, wanted]
    return "; run: \(ShellCommand(words: words))"
  }

  private static func run(
    _ arguments: [String], in folder: FilePath, input: ExternalProgram.Input = .none
  ) throws(InputError) -> ExternalProgram.Result {
    var git = ExternalProgram(
      "git", ["-C", folder.isEmpty ? "." : folder.string] + arguments, input: input, limit: 60)
    git.outputLimit = largestOutput
    do {
      return try git.run()
    } catch {
      throw InputError("cannot run git: \(error)")
    }
  }
}

extension ExternalProgram.Result {
  /// The first line of git's error output, in brackets; empty if there is none.
  fileprivate var gitReason: String {
    errors.split(separator: "\n").first.map { " (git: \(escaped(String($0))))" } ?? ""
  }
}
