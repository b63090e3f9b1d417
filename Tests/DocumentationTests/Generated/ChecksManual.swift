import CorosyncConf
import CorosyncReport
import CorosyncSafeEdit

/// The manual page with all checks, made from the texts that `explain` prints.
enum ChecksManual {
  static var text: String {
    let head = """
      .\\" Made by a test. Edit the CheckDescription files in Sources.
      .Dd November 21, 2026
      .Dt COROSYNC-EDIT-CHECKS 8
      .Os
      .Sh NAME
      .Nm corosync-edit-checks
      .Nd why a change to a corosync cluster is refused
      .Sh DESCRIPTION
      If a change is refused, the message ends with the name of the check in brackets.
      .Ql corosync-edit explain NAME
      prints its description.
      To override the check, pass this name to
      .Fl -force .
      Some checks can't be overridden.
      A file that already has a value that would fail at a later start can still be
      changed.
      .Sh CHECKS

      """
    let groups = CheckGroup.allCases.map { group in
      let items = group.checks.map { ".It Cm \($0.id)\n\(RulesManual.filled($0.meaning))" }
      return "\(introduction(to: group))\n.Bl -tag -width Ds\n\(items.joined()).El\n"
    }
    let references = """
      .Sh SEE ALSO
      .Xr corosync-edit 8 ,
      .Xr corosync-edit-change 8 ,
      .Xr corosync-edit-rules 8

      """
    return head + groups.joined() + references
  }

  private static func introduction(to group: CheckGroup) -> String {
    switch group {
    case .runningCluster:
      """
      .Ss The running cluster
      These preflight checks run before anything is written, and can all be
      overridden.
      """
    case .refusedByReload:
      """
      .Ss The effect of a reload
      These checks compare the new configuration with the live one and with the
      running cluster's membership, votes and local links.
      .Pp
      corosync rejects the following changes, but only after deleting keys from its
      running configuration, so
      .Fl -force
      can't override these checks:
      """
    case .harmfulReload:
      """
      .Pp
      corosync accepts the following changes, but they can harm the cluster.
      You can override these checks:
      """
    case .notes: ".Pp\nThese notes don't block a change:"
    case .stoppingCorosync: ".Ss Stopping corosync"
    case .separation:
      """
      .Ss Separating a Proxmox VE node
      A separated node has a copy of the whole configuration, and quorum of its own.
      """
    case .others: ".Ss Other checks"
    case .preconditions: ".Pp\nThese checks can't be overridden:"
    }
  }
}
