import CorosyncConf
import CorosyncSafeEdit

/// Prints the objections of `DevicePreflight`.
struct DevicePreflightReporter {
  let workspace: TargetFile
  let output: OutputOptions

  /// Checks the settings; prints the objections and throws, unless `--force` overrides them all.
  ///
  /// A file that no daemon here uses may be meant for other machines. The objections are then only
  /// returned, as warnings.
  ///
  /// `isNew` is true if the cluster has no device yet. `getsCertificates` is true if the command
  /// itself makes missing certificates.
  func require(
    _ settings: DeviceSettings, isNew: Bool = false, getsCertificates: Bool = false,
    _ change: ChangeOptions
  ) throws -> [String] {
    let isLive = change.reachesCluster(of: workspace)
    let all = try DevicePreflight.objections(
      to: settings, addedTo: isNew && isLive ? workspace.cluster : nil,
      getsCertificates: getsCertificates)
    guard isLive else { return all.map { "warning: \($0.headline)" } }
    let objections = all.filter { !$0.isOverridden(by: change.overridden.force) }
    if objections.isEmpty { return [] }
    try output.printFailure(workspace.path, objections.map(\.message))
    output.console.complain(objections.flatMap(\.lines))
    throw CommandError(.refused, "the change is refused; nothing was written")
  }
}
