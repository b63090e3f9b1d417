import CorosyncConf
import FoundationEssentials
import TestSupport
import Testing

@testable import CorosyncSafeEdit

struct RenamedClusterReviewTests {
  static let cibPath = "var/lib/pacemaker/cib/cib.xml"

  private static func cib(of cluster: String = "demo", type: String, _ parameter: String) -> String
  {
    """
    <cib epoch="5">
      <nvpair id="name" name="cluster-name" value="\(cluster)"/>
      <nodes/>
      <primitive id="other" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="data" class="ocf" provider="heartbeat" type="\(type)">
        <nvpair id="parameter" \(parameter)/>
    """
  }

  static let gfs2 = #"name="fstype" value="gfs2""#

  /// Reviews a new name on a machine with some files, on which Pacemaker is stopped.
  private func review(with files: [String: String], name: String = "office", isRunning: Bool = true)
    throws -> ChangeReview
  {
    var bench = try TwinBench()
    defer { withExtendedLifetime(bench) {} }
    for (path, text) in files.merging(["proc/net/unix": ""], uniquingKeysWith: { own, _ in own }) {
      let parent = path.split(separator: "/").dropLast().joined(separator: "/")
      try FileManager.default.createDirectory(
        atPath: bench.folder[parent], withIntermediateDirectories: true)
      try bench.folder.write(path, text)
    }
    let root = bench.folder.path
    bench.options.host = HostReader(
      users: .system, uidgidFiles: { _ in [] }, keyFile: { .init(path: $0, content: .bytes(256)) },
      machine: { nil },
      workloadFiles: { WorkloadFileReader(root: root) })
    let change = ReviewedChange(
      from: Configuration(Document(TwinBench.old)),
      to: Configuration(Document(TwinBench.old.replacing("demo", with: name))),
      on: try bench.editor(withCluster: isRunning).context.localNode)
    return ChangeReview(of: change)
  }

  @Test(arguments: [
    ("Filesystem", gfs2, true), ("Filesystem", #"name="fstype" value="xfs""#, false),
    ("controld", "", true), ("lvmlockd", "", true),
    ("LVM-activate", #"name="vg_access_mode" value="lvmlockd""#, true),
    ("LVM-activate", #"name="vg_access_mode" value="system_id""#, false),
  ])
  func `a resource that needs DLM refuses a new name`(
    type: String, parameter: String, isRefused: Bool
  ) throws {
    let files = [Self.cibPath: Self.cib(type: type, parameter)]
    let objections = try review(with: files).objections
    #expect(objections.map(\.id) == (isRefused ? ["cluster-name-on-disk"] : []))
    #expect(objections.allSatisfy { $0.isForcible && $0.message.hasSuffix("(data)") })
    #expect(try review(with: files, name: "demo").objections.isEmpty)
  }

  @Test(arguments: ["run/dlm_controld/dlm_controld.pid", "sys/kernel/dlm/data/id", "\(cibPath)/x"])
  func `a running DLM or an unreadable CIB refuses too`(path: String) throws {
    #expect(try review(with: [path: ""]).objections.map(\.id) == ["cluster-name-on-disk"])
    #expect(try review(with: [path: ""], isRunning: false).objections.isEmpty)
  }

  @Test(arguments: ["demo", "foreign"], [false, true])
  func `only the CIB of this cluster counts`(cluster: String, isRunning: Bool) throws {
    let cib = Self.cib(of: cluster, type: "Filesystem", Self.gfs2)
    let review = try review(with: [Self.cibPath: cib], isRunning: isRunning)
    let tasks: [String] = review.shown.afterwards.flatMap(\.items)
    let count = cluster == "demo" ? 1 : 0
    #expect(tasks.count == count && review.objections.count == count)
    #expect(tasks.allSatisfy { $0.hasSuffix(": crm_attribute -n cluster-name -v office") })
  }
}
