import CorosyncConf
import CorosyncRuntime
import CorosyncStore
import FoundationEssentials
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// No damage to the output of another program makes a decision about safety more lenient.
struct DamagedOutputTests {
  /// An output, and the code that reads it.
  struct Reader: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let format: Format
    let output: @Sendable () throws -> String
    /// The damage after which the output is a valid one of its own, which no reader can notice.
    var validResults: Set<String> = []
    /// Returns the facts that would refuse something; throws if the program says that it can't tell.
    let concerns: @Sendable (String) throws -> Set<String>
  }

  enum Format: Sendable {
    case xml, json, properties, labels, table

    /// The text before, in and after a name of an element, a field or a column.
    private var name: Regex<(Substring, Substring, Substring, Substring)> {
      switch self {
      case .xml: /(<\/?)([\w-]+)([ \/>])/
      case .json: /(")(\w+)(":)/
      case .properties: /(?m)(^)(\w+)(=)/
      case .labels: /(?m)(^)([A-Z][\w -]+)(:)/
      case .table: /()(Name|PID|Node ID|pve_[a-z]+)()/
      }
    }

    /// Returns the output with each name replaced in turn, by descriptions of the damage.
    func renamings(of text: String) -> [String: String] {
      var results: [String: String] = [:]
      for pattern in self == .xml ? [name, #/( )([\w-]+)(=")/#] : [name] {
        for match in text.matches(of: pattern).uniqued(on: \.2) {
          let (_, before, name, after) = match.output
          results["rename \(before)\(name)\(after)"] = text.replacing(pattern) {
            $0.2 == name ? "\($0.1)other\($0.3)" : String($0.0)
          }
        }
      }
      return results
    }

    func addingFields(to text: String) -> String {
      switch self {
      case .xml:
        text.replacing(#/<([a-z_]+) /#) { "<\($0.1) added=\"1\" " }
          .replacing("\n</", with: "\n  <added name=\"x\"/>\n</")
      case .json:
        text.replacing(/\{"(state|mode|node|name|master_node|id)"/) { "{\"added\":1,\"\($0.1)\"" }
      case .properties: text.replacing("LoadState", with: "Added=1\nLoadState")
      case .labels: text.replacing("Model:", with: "Added:\t1\nModel:")
      case .table: text.replacing("ID\n", with: "ID\tAdded\n").replacing(")\n", with: ")\t7\n")
      }
    }
  }

  /// Returns the output emptied, and cut in and after each line, by descriptions of the damage.
  private static func truncations(of text: String) -> [String: String] {
    var results = ["empty": ""]
    var start = ""
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).dropLast()
    for (number, line) in zip(1..., lines) {
      if line.count > 1 {
        results["cut in line \(number)"] = start + line.prefix(line.count * 2 / 3)
      }
      start += line + "\n"
      if start != text { results["cut after line \(number)"] = start }
    }
    return results
  }

  @Test(arguments: readers)
  func `damage never passes for an all-clear`(reader: Reader) throws {
    let output = try reader.output()
    let concerns = try reader.concerns(output)
    try #require(!concerns.isEmpty)
    let renamed = reader.format.renamings(of: output)
    try #require(!renamed.isEmpty)
    let lenient = Self.truncations(of: output).merging(renamed) { first, _ in first }
      .filter { _, damaged in (try? reader.concerns(damaged))?.isSuperset(of: concerns) == false }
    #expect(Set(lenient.keys) == reader.validResults)
  }

  @Test(arguments: readers)
  func `an added field changes nothing`(reader: Reader) throws {
    let output = try reader.output()
    let extended = reader.format.addingFields(to: output)
    try #require(extended != output)
    #expect(try reader.concerns(extended) == reader.concerns(output))
  }
}

// MARK: The readers

extension DamagedOutputTests {
  static let readers =
    [
      status("crm_mon") { try recorded("crm_mon.xml") },
      status("crm_mon, pending") { try recorded("crm_mon-pending.xml") },
      status("crm_mon, in trouble") {
        try recorded("crm_mon.xml").replacing(#" managed="true""#, with: #" managed="false""#)
          .replacing(#"unclean="false""#, with: #"unclean="true""#)
          .replacing(#"maintenance-mode="false""#, with: #"maintenance-mode="true""#)
          .replacing(#"with_quorum="true""#, with: #"with_quorum="false""#)
      },
      configuration, forecast, groups, unit, device,
    ] + haFiles

  private static func recorded(_ name: String) throws -> String {
    try Repository.text("Tests/Data/Outputs/\(name)")
  }

  private static func status(_ name: String, output: @escaping @Sendable () throws -> String)
    -> Reader
  {
    Reader(testDescription: name, format: .xml, output: output) { text in
      let status = try PacemakerStatus(output: Array(text.utf8))
      var concerns = Set(status.problems + status.nodesWithUnmanaged.map { "unmanaged on \($0)" })
      concerns.insert("maintenance: \(status.isInMaintenance)")
      for id: UInt32 in [1, 2] {
        if !status.isOnline(id) { concerns.insert("\(id) is offline") }
        if !status.isCleanlyOffline(id) { concerns.insert("\(id) may run something") }
        concerns.formUnion(status.exclusiveResources(on: id).map { "\($0) runs on \(id)" })
      }
      return concerns
    }
  }

  private static let configuration = Reader(
    testDescription: "cibadmin", format: .xml, output: { try recorded("cibadmin.xml") },
    concerns: { text in
      let facts = try PacemakerFacts(output: Array(text.utf8))
      let values = [
        "\(facts.mayLackFencing)", "\(facts.floatingAddresses)", facts.clusterName ?? "",
        facts.version?.description ?? "", "\(facts.timeouts ?? [:])",
      ]
      return Set(values + facts.nodeNames.map { "\($0) is \($1)" })
    })

  private static let forecast = Reader(
    testDescription: "crm_simulate", format: .xml, output: { try recorded("crm_simulate.xml") },
    concerns: { text in
      let forecast = try PacemakerForecast(output: Array(text.utf8))
      let outages = forecast.outages(comparedTo: forecast, leaving: ["uno"])
      return Set(
        forecast.actions.map { "\($0.verb) \($0.subject)" } + forecast.current.map { "\($0)" }
          + outages)
    })

  /// The pmxcfs of dos has left the group for files.
  private static let groups = Reader(
    testDescription: "corosync-cpgtool", format: .table,
    output: {
      try recorded("corosync-cpgtool.txt").replacing("crmd", with: "pve_dcdb_v1")
        .replacing("attrd", with: "pve_kvstore_v1")
        .replacing(/[^\n]* 2 \([^\n]*\n/, with: "", maxReplacements: 1)
    },
    // The table has no last line, and this one is that of a cluster without pmxcfs on dos.
    validResults: ["cut after line 5"],
    concerns: { text in
      let left = try PmxcfsGroups.nodesStayingUnsynchronized(
        among: [1, 2], joined: 1, on: SteppedClock()
      ) { () throws(Objection) in try PmxcfsGroups(output: text) }
      return Set(left.map { "\($0)" })
    })

  private static let unit = Reader(
    testDescription: "systemctl", format: .properties,
    output: {
      """
      Id=corosync.service
      RequiredBy=pacemaker.service
      BoundBy=app.target
      ConsistsOf=sbd.service
      LoadState=masked
      ActiveState=active
      UnitFileState=enabled

      """
    },
    concerns: { text in
      let state = try SystemService.corosync.state(inOutput: text)
      let flags = [
        "running \(state.isRunning)", "enabled \(state.isEnabled)", "masked \(state.isMasked)",
      ]
      return Set(flags + (state.dependents ?? []).map(\.name))
    })

  private static let device = Reader(
    testDescription: "corosync-qdevice-tool", format: .labels,
    output: { try recorded("corosync-qdevice-tool.txt") },
    concerns: { text in
      let status = try QdeviceStatusReader.status(inOutput: text)
      return [
        "\(status.timeout ?? 0)", "\(status.syncTimeout ?? 0)", status.host ?? "",
        status.algorithm ?? "", status.tieBreaker ?? "",
      ]
    })

  /// The agent of dos is in maintenance mode, a guest is migrating there, and its clock is behind.
  private static let haContents = [
    "ha/manager_status":
      #"{"master_node":"uno","service_status":{"vm:100":{"node":"uno","state":"migrate","target":"dos"}}}"#,
    "nodes/dos/lrm_status": #"{"state":"maintenance","mode":"maintenance","timestamp":1000}"#,
    ".members":
      #"{"nodename":"uno","cluster":{"name":"demo","quorate":1},"nodelist":{"dos":{"id":2,"online":1}}}"#,
  ]

  private static let haFiles = haContents.keys.sorted().map { path in
    Reader(
      testDescription: path, format: .json, output: { (haContents[path] ?? "") + "\n" },
      // The files of HA are empty until their daemons first write them.
      validResults: path == ".members" ? [] : ["empty"],
      concerns: { text in
        let root = try CommandFolder()
        defer { withExtendedLifetime(root) {} }
        for directory in ["ha", "nodes/dos"] {
          try FileManager.default.createDirectory(
            atPath: root["etc/pve/\(directory)"], withIntermediateDirectories: true)
        }
        for (name, content) in haContents {
          try root.write("etc/pve/\(name)", name == path ? text : content)
        }
        let files = WorkloadFileReader(root: root.path)
        let state = ProxmoxHAState(in: files)
        if let failure = files.failures.first { throw NodeRefusal(failure) }
        return Set(state.nodesOfResources.keys).union(state.isArmed ? ["armed"] : [])
      })
  }
}
