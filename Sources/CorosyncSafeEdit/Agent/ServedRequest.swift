import CorosyncConf

/// A request as an agent sees it: a ``Query``, a ``ChangeOrder`` or a ``JobOrder``.
protocol ServedRequest: NodeRequest {
  /// `job` is the job that asks; nil for none.
  func serve(by agent: Agent, for job: JobRecord.Run?) throws -> Reply
}

/// A ``RequestEnvelope`` of any kind.
struct ReceivedEnvelope: Decodable, Sendable {
  /// All requests of the protocol.
  static let kinds: [any ServedRequest.Type] =
    NodeReader.queries + ChangeMember.orders + MachineWorker.orders

  private static let kindsByName = Dictionary(keepingFirst: kinds.map { ($0.kind, $0) })

  let number: Int
  let job: JobRecord.Run?
  let request: any ServedRequest

  private enum CodingKeys: CodingKey { case number, kind, job, request }

  init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    guard let kind = Self.kindsByName[try fields.decode(String.self, forKey: .kind)] else {
      throw DecodingError.dataCorruptedError(
        forKey: .kind, in: fields, debugDescription: "no such request")
    }
    number = try fields.decode(Int.self, forKey: .number)
    job = try fields.decodeIfPresent(JobRecord.Run.self, forKey: .job)
    request = try kind.init(from: fields.superDecoder(forKey: .request))
  }
}
