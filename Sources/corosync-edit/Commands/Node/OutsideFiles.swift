import CorosyncConf
import CorosyncSafeEdit

/// Copies the configuration file, and the key file if that is requested, to the machine of a new
/// node.
struct NewcomerFileSender {
  /// The report of the machine before it was given any file.
  var report: JoinReadinessReport { newcomer.report }

  private let newcomer: ReachedMachine
  private let editor: SafeEditor
  private let console: Console
  private let withKey: Bool

  /// Connects to the machine, and checks it before its vote counts.
  ///
  /// Nil if the command does not copy files to other machines, for example because all nodes share
  /// one file. Also nil, with a note, if the machine can't be reached and needs no key. Throws
  /// ``SafeEditError/objected(_:)`` if the machine can't join the cluster or can't get its files.
  init?(
    _ node: AddNode, _ workspace: TargetFile, _ change: ChangeOptions,
    withKey: Bool
  ) throws(SafeEditError) {
    guard let reach = change.reachOutside(workspace) else { return nil }
    editor = workspace.editor()
    console = workspace.console
    self.withKey = withKey
    let addresses = node.addresses.sorted { $0.key < $1.key }.map(\.value)
    do throws(UnreachableNode) {
      newcomer = try editor.newcomer(node.name, at: addresses, by: reach)
    } catch {
      if withKey { throw .objected([NewcomerPreflight.finding(error)]) }
      console.note(
        "note: \(escaped(node.name)) \(error.problem), so it gets no file: "
          + escaped(error.reason))
      return nil
    }
    let check = try NewcomerPreflight(
      newcomer, name: node.name, addresses: addresses,
      key: withKey ? editor.ownKeyFile() : nil, forced: Set(change.overridden.force))
    if !check.findings.isEmpty { throw .objected(check.findings) }
  }

  /// Puts the files in place; if that fails, shows the error and returns false.
  func give() -> Bool {
    do {
      try editor.give(newcomer, withKey: withKey, command: CurrentUser.command)
      return true
    } catch {
      console.complain("error: the new machine did not get the file: \(error)")
      return false
    }
  }
}

/// Puts the files of removed nodes aside, if each node has its own configuration file.
struct RemovedNodeFileArchiver {
  private let machines: [ReachedMachine]
  private let console: Console

  /// Connects to the machines before anything is written, because only the old file has their
  /// addresses.
  ///
  /// Nil if nodes have no files of their own, or if nothing is changed. A note names the machines
  /// that can't be reached.
  init?(
    _ nodes: [String], _ workspace: TargetFile, _ change: ChangeOptions
  ) {
    guard !change.dryRun, let reach = change.reachOutside(workspace),
      let configuration = try? workspace.configuration()
    else { return nil }
    let ids = nodes.compactMap { try? configuration.nodeID(of: $0) }
    let removed = configuration.nodes(in: Set(ids))
    let found = workspace.editor().machines(of: removed, from: nil, by: reach)
    (machines, console) = (found.machines, workspace.console)
    console.note(
      found.missing.map {
        "note: \(escaped($0.label)) \($0.problem), so it keeps its files: \(escaped($0.reason))"
      })
  }

  /// Puts the files aside and shows what failed; returns the labels of the nodes for which it
  /// worked.
  func putFilesAside() -> Set<String> {
    var done: Set<String> = []
    for machine in machines {
      let label = machine.label
      do {
        let paths = try machine.putFilesAside()
        if !paths.isEmpty {
          console.note("put aside on \(escaped(label)): \(escaped(paths.joined(separator: ", ")))")
        }
        done.insert(label)
      } catch {
        console.complain("warning: a removed node keeps its files: \(error)")
      }
    }
    return done
  }
}
