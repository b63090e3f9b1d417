import CorosyncConf
import FoundationEssentials

/// A request that changes no file or record, reloads no daemon, and starts no guard.
protocol Query: ServedRequest {
  func answer(by reader: NodeReader) throws -> Reply
}

extension Query {
  func serve(by agent: Agent, for job: JobRecord.Run?) throws -> Reply {
    if let job { try agent.reader.require(job) }
    return try answer(by: agent.reader)
  }
}

extension NodeReader {
  static let queries: [any ServedRequest.Type] = [
    Read.self, ReadKey.self, ReadAccess.self, ReadPendingRestart.self, ReadPendingRestarts.self,
    JudgeRollback.self, ReadJoinProgress.self, ReadSeparationBackup.self, AwaitPmxcfs.self,
    ReadEndpoints.self, ReadLatencies.self, LookUpNames.self, ProbePaths.self, ProbeMTU.self,
  ]
}

extension Read: Query {
  func answer(by reader: NodeReader) -> NodeState { reader.state(for: self) }
}

extension ReadKey: Query {
  func answer(by reader: NodeReader) throws -> Data { Data(try reader.key(at: path)) }
}

extension ReadAccess: Query {
  func answer(by reader: NodeReader) throws -> PortableFileAccess { try reader.access(of: path) }
}

extension ReadPendingRestart: Query {
  func answer(by reader: NodeReader) throws -> PendingRestart? { try reader.pendingRestart() }
}

extension ReadPendingRestarts: Query {
  func answer(by reader: NodeReader) throws -> PendingRestarts { try reader.pendingRestarts() }
}

extension JudgeRollback: Query {
  func answer(by reader: NodeReader) throws -> RollbackHarm {
    try reader.rollbackHarm(loadedBy: loadedBy)
  }
}

extension ReadJoinProgress: Query {
  func answer(by reader: NodeReader) -> JoinProgress {
    reader.joinProgress(in: Configuration(ofClusterNode: file))
  }
}

extension ReadSeparationBackup: Query {
  func answer(by reader: NodeReader) -> SeparationBackup { reader.separationBackup(named: name) }
}

extension AwaitPmxcfs: Query {
  func answer(by reader: NodeReader) -> Bool { reader.awaitPmxcfs() }
}

extension ReadEndpoints: Query {
  func answer(by reader: NodeReader) -> [LinkEndpoint] { reader.endpoints(for: requests) }
}

extension ReadLatencies: Query {
  func answer(by reader: NodeReader) throws -> [UInt32: Double] { try reader.latencies() }
}

extension LookUpNames: Query {
  func answer(by reader: NodeReader) throws -> NameLookups { try reader.lookUp(request) }
}

extension ProbePaths: Query {
  func answer(by reader: NodeReader) -> [PathProbe.Result] { reader.probe(paths) }
}

extension ProbeMTU: Query {
  func answer(by reader: NodeReader) -> [PathMTUProbe.Result] { reader.probeMTU(paths, size: size) }
}
