import ArgumentParser
import CorosyncSafeEdit

struct KeyCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "key", abstract: "Rotate the authkey, which encrypts cluster traffic.",
    discussion: """
      All nodes have the same key, in /etc/corosync/authkey unless totem.keyfile names another file.

        corosync-edit key renew
      """,
    subcommands: [KeyRenewCommand.self])
}

struct KeyRenewCommand: CommandWithOutputOptions {
  static let configuration = CommandConfiguration(
    commandName: "renew", abstract: "Rotate the authkey on all nodes, without downtime.",
    discussion: """
      No node leaves the cluster. If a node does not accept the new key, all nodes roll back to \
      the old one. If the cluster has no encryption, this command enables it.
      """)

  @OptionGroup var job: JobOptions
  @OptionGroup var files: TargetFileOptions
  @OptionGroup var output: OutputOptions

  func run() throws {
    let target = try TargetFile(files, console)
    if target.cluster == nil {
      throw CommandError(
        .refused, "corosync is not running here with this file", hints: ["run this on a member"])
    }
    try JobReporter(job, target).perform(.renewKey, asking: "Renew the authkey?")
  }
}
