import CorosyncConf
import CorosyncStore
import FoundationEssentials

extension ClusterJob {
  /// Does a rolling restart of corosync on the members, this node last.
  ///
  /// The order is different if that keeps quorum while the nodes run different quorum options.
  /// Each node is back with its links before the next one stops. Pacemaker is in maintenance mode
  /// meanwhile, so that its resources keep running. If a node does not start with the file, all nodes
  /// get back the values with which they ran.
  ///
  /// Transient node attributes are restored. If Pacemaker would still stop, move or demote a
  /// resource, it stays in maintenance mode, and the result is `uncertain`.
  ///
  /// - Parameters:
  ///   - allAtOnce: True to stop all nodes before the first one starts. If the cluster has
  ///     fallen apart, that includes the nodes that are not members: see ``JobRunner/repair(from:)``.
  ///   - onlyIfNeeded: True to restart only the nodes that will use a value of the file after a
  ///     restart, and all of them at once if that value needs it.
  /// - Returns: The job; its result is `unchanged` if no node needs it.
  public static func restart(allAtOnce: Bool = false, onlyIfNeeded: Bool = false) -> ClusterJob {
    var job = ClusterJob(subject: "restart") { context throws(StepFailure) in
      try RestartPlanner.connect(context).plan(allAtOnce: allAtOnce, onlyIfNeeded: onlyIfNeeded)
    }
    job.restartsAllNodes = allAtOnce && !onlyIfNeeded
    return job
  }

  /// Stops all nodes, changes their file, and starts them: see `Plan.needsFullStop`.
  static func restart(with edit: PreparedEdit) -> ClusterJob {
    restart(
      with: .candidate(edit.bytes, base: edit.snapshot.bytes), giving: edit.candidate.document)
  }

  /// Returns the same job for any content; it is known by its `result`, however that was asked for.
  static func restart(with content: EditRequest.Content, giving result: Document) -> ClusterJob {
    let checksum = Checksum(result.unversionedBytes).text
    return ClusterJob(subject: "restart with \(checksum)") { context throws(StepFailure) in
      try RestartPlanner.connect(context).plan(with: content)
    }
  }

  /// Returns a job that has the checks and the plan of the restart that will follow a change.
  ///
  /// It is meant only for a dry run.
  static func restart(after edit: PreparedEdit) -> ClusterJob {
    let concernsRestart =
      edit.plan.needsFullStop || edit.plan.restart != nil || !edit.plan.deviceRestart.isEmpty
    guard concernsRestart else { return .restart(onlyIfNeeded: true) }
    return ClusterJob(subject: "restart") { context throws(StepFailure) in
      try RestartPlanner.connect(context).plan(after: edit)
    }
  }

  /// Returns the job of a record if it stops all nodes to give them the settings of a file.
  ///
  /// The subject is taken from the record, because earlier builds have made it in another way.
  static func restart(of record: JobRecord, with file: Configuration) -> ClusterJob? {
    guard record.kind == RestartClusterJob.name,
      let job = try? JSONReader.decode(RestartClusterJob.self, from: record.details),
      job.replacesFile,
      Configuration(file.document.withContent(Array(job.file))).changes(to: file).isEmpty
    else { return nil }
    return ClusterJob(subject: record.subject) { context throws(StepFailure) in
      try RestartPlanner.connect(context).plan(with: .candidate(file.document.bytes, base: nil))
    }
  }
}
