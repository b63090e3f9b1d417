package import CorosyncConf
import CorosyncStore
import Glibc
import SystemPackage

/// The state of Pacemaker on a machine, as far as a change of corosync can harm it.
package struct PacemakerFacts: Codable, Sendable, Hashable {
  /// The folder of Pacemaker's configuration, the CIB, with the earlier versions of it.
  ///
  /// When nodes meet, the configuration with the highest version wins, whatever cluster it is from.
  package static let folder = "/var/lib/pacemaker/cib"

  /// True unless Pacemaker is known to be stopped.
  let isRunning: Bool

  /// The name of the cluster in which Pacemaker ran last; nil if its configuration has none.
  var clusterName: String?

  /// The names under which Pacemaker knows nodes, by their nodeids.
  var nodeNames: [UInt32: String] = [:]

  /// The addresses that Pacemaker moves between the nodes.
  private var addresses: [String]?

  /// The ids of the resources that run or use DLM; nil for none.
  private(set) var dlmResources: [String]?

  /// The fencing timeouts that are set, in seconds by their names; nil if no CIB was read.
  private(set) var timeouts: [String: Int64]?

  /// The version of the CIB; nil if none was read.
  private(set) var version: CIBVersion?

  /// The values of the properties that enable fencing, by their names; nil if none is set.
  private var fencingSwitches: [String: String]?

  /// The failure to ask the running Pacemaker, as one escaped clause; nil if there was none.
  ///
  /// The other properties are then those of its file, which may be outdated.
  private(set) var queryFailure: String?

  /// True unless Pacemaker is known to be stopped on this machine.
  package static var mayBeRunning: Bool { isRunning(in: WorkloadFileReader()) != false }

  /// Returns true if the CIB manager listens on its socket; nil if the sockets can't be listed.
  static func isRunning(in files: WorkloadFileReader) -> Bool? {
    files.bytes(of: "/proc/net/unix", limit: 1 << 24)?.contains("cib_rw".utf8)
  }

  /// Returns the state on this machine; nil if Pacemaker neither runs nor has a configuration.
  package static func here() -> PacemakerFacts? { read(in: WorkloadFileReader()) }

  /// Returns the state of a machine, for which a running Pacemaker is asked.
  ///
  /// After one failed write, Pacemaker runs on without ever writing its file again.
  static func read(in files: WorkloadFileReader) -> PacemakerFacts? {
    guard isRunning(in: files) == true else { return stored(in: files) }
    do {
      return try PacemakerFacts(output: files.askPacemaker(.configuration).get())
    } catch {
      var facts = stored(in: files)
      facts?.queryFailure = WorkloadFileReader.failure(of: "the CIB", error.description)
      return facts
    }
  }

  /// Returns the state of a machine as its files show it, which never waits for Pacemaker.
  ///
  /// A CIB directory that can't be listed counts as a configuration.
  static func stored(in files: WorkloadFileReader) -> PacemakerFacts? {
    let earlierFailures = files.failures
    let mayBeRunning = isRunning(in: files) != false
    let hasFiles = !files.names(in: folder).isEmpty
    let hasReadFailed = files.failures != earlierFailures
    guard mayBeRunning || hasFiles || hasReadFailed else { return nil }
    let configuration = files.bytes(of: "\(folder)/cib.xml", limit: 1 << 26) ?? []
    return PacemakerFacts(isRunning: mayBeRunning, configuration: configuration)
  }

  /// Moves the configuration away, so that Pacemaker takes that of the cluster that it joins.
  ///
  /// - Returns: The folder that has it now; nil if there was no configuration.
  @discardableResult
  package static func putConfigurationAside() throws -> String? {
    guard let pacemaker = stored(in: WorkloadFileReader()) else { return nil }
    guard !pacemaker.isRunning else {
      throw NodeRefusal("Pacemaker is running there; stop it first: systemctl stop pacemaker")
    }
    let aside = try putAside(folder) { name throws(FileSystemError) in
      try LocalFileSystem().makeDirectory(name, permissions: 0o700)
    }
    guard let aside else { return nil }
    do {
      try moveFiles(from: folder, to: aside)
    } catch {
      try? moveFiles(from: aside, to: folder)
      rmdir(aside)
      throw error
    }
    return aside
  }

  /// Undoes ``putConfigurationAside()``; a configuration that Pacemaker got meanwhile is put aside.
  static func restoreConfiguration(from aside: String) throws {
    try putConfigurationAside()
    try moveFiles(from: aside, to: folder)
    rmdir(aside)
  }

  /// Moves all files of a folder; the folder itself can't be renamed in an overlay file system.
  private static func moveFiles(from source: String, to target: String) throws(FileSystemError) {
    let files = LocalFileSystem()
    for name in try files.names(in: FilePath(source)) {
      try files.place(FilePath(source).appending(name), at: FilePath(target).appending(name))
    }
  }

  /// The key file by which Pacemaker reaches its remote nodes.
  static let keyPath: FilePath = "/etc/pacemaker/authkey"

  /// Writes the key file, after putting an existing one aside.
  ///
  /// The file is given to the user `hacluster`, because Pacemaker reads it as that user.
  static func putKey(_ key: [UInt8]) throws {
    _ = try putAside(keyPath.string) { name throws(FileSystemError) in
      try LocalFileSystem().place(keyPath, at: name)
    }
    mkdir(keyPath.removingLastComponent().string, 0o755)
    try BoundedFileSystem().putWhole(key, at: keyPath, permissions: 0o400)
    if let user = getpwnam("hacluster"), let group = getgrnam("haclient"),
      chown(keyPath.string, user.pointee.pw_uid, group.pointee.gr_gid) != 0
    {
      throw Errno(rawValue: errno)
    }
  }

  /// The command that puts the configuration aside; Pacemaker makes a new folder when it starts.
  package static let commandToPutAside: ShellCommand =
    "mv -T --backup=numbered \(folder) \(folder + ".removed")"

  /// Returns the line that tells the user of ``putConfigurationAside()`` on a machine.
  package static func announcement(for label: String) -> String {
    "\(escaped(label)) has its own CIB, which could replace the cluster's, so \(folder) will be "
      + "renamed there"
  }
}

extension PacemakerFacts {
  /// Reads the output of `cibadmin --query`; throws if it lacks something on which decisions are
  /// based.
  init(output: [UInt8]) throws(PacemakerQuery.Failure) {
    let all = PacemakerXMLElement.all(in: output)
    // The status follows, and has the same elements with another meaning.
    let elements = Array(all.prefix { $0.name != "/configuration" })
    self.init(isRunning: true, elements)
    let query = PacemakerQuery.configuration
    try query.require("its end", all.contains { $0.name == "/cib" })
    try query.require("the version", all.named("cib").first?.has("admin_epoch", "epoch") == true)

    /// Requires a section, in which some element is understood unless there is none.
    func require(_ name: String, besides wrapper: String = "", _ isKnown: (Element) -> Bool)
      throws(PacemakerQuery.Failure)
    {
      let content = elements.content(of: name)?.filter { element in
        element.name != wrapper && !element.name.hasPrefix("/")
      }
      try query.require(
        "<\(name)>", content.map { $0.isEmpty || $0.contains(where: isKnown) } ?? false)
    }
    try require("crm_config", besides: "cluster_property_set") { element in
      element.name == "nvpair" && element.has("name", "value")
    }
    try require("nodes") { $0.name == "node" && $0.has("id", "uname") }
    try require("resources", besides: "group") { element in
      element.name == "bundle"
        || (["primitive", "template"].contains(element.name) && element.has("id", "type"))
    }
  }

  private typealias Element = PacemakerXMLElement

  /// Reads the content of `cib.xml`.
  init(isRunning: Bool, configuration: [UInt8]) {
    self.init(isRunning: isRunning, PacemakerXMLElement.all(in: configuration))
  }

  private init(isRunning: Bool, _ elements: [PacemakerXMLElement]) {
    self.isRunning = isRunning
    // A CIB has the cluster properties first, then the nodes, and then the resources.
    var isBeforeResources = true
    var isInAddressResource = false
    var addresses: [String] = []
    for element in elements {
      switch element.name {
      case "cib": version = CIBVersion(element)
      case "/nodes", "nodes/": isBeforeResources = false
      case "node" where isBeforeResources:
        if let id = element["id"].flatMap({ UInt32($0) }) { nodeNames[id] = element["uname"] }
      case "nvpair" where isBeforeResources && element["name"] == "cluster-name":
        clusterName = element["value"]
      // Every CIB has this element, so from here on a timeout that is missing is known to be unset.
      case "crm_config", "crm_config/": timeouts = [:]
      // The agents IPaddr, IPaddr2 and IPv6addr.
      case "primitive": isInAddressResource = element["type"]?.hasPrefix("IP") == true
      case "nvpair" where isInAddressResource && ["ip", "ipv6addr"].contains(element["name"]):
        addresses.append(element["value"] ?? "")
      case "nvpair" where isBeforeResources:
        readTimeout(element)
        readFencingSwitch(element)
      default: break
      }
    }
    self.addresses = addresses
    dlmResources = Self.dlmResources(among: elements)
  }

  /// Finds the daemons of DLM and of shared volume groups, those groups, and GFS2 file systems.
  private static func dlmResources(among elements: [PacemakerXMLElement]) -> [String]? {
    let agents: Set<String?> = ["clvm", "controld", "dlm", "lvmlockd"]
    let parameters = ["fstype": "gfs2", "vg_access_mode": "lvmlockd"]
    var resource: String?
    var found: [String] = []
    for element in elements {
      let usesDLM: Bool
      switch element.name {
      case "primitive", "template":
        resource = element["id"]
        usesDLM = agents.contains(element["type"])
      case "nvpair":
        usesDLM = parameters.contains { name, value in
          element["name"] == name && element["value"] == value
        }
      default: usesDLM = false
      }
      if usesDLM, let resource { found.append(resource) }
    }
    return found.isEmpty ? nil : found.uniqued()
  }

  private mutating func readTimeout(_ property: PacemakerXMLElement) {
    guard let name = property["name"], PacemakerCommand.timeoutProperties.contains(name),
      let value = property["value"]
    else { return }
    // A value that can't be parsed counts as 1 s, which is too short, so that the advice replaces
    // it.
    let seconds = Int64(SBDSettings.seconds(in: value) ?? 1)
    // Any negative value makes Pacemaker derive the timeout from that of sbd.
    timeouts?[name] = value.hasPrefix("-") ? -1 : seconds
  }

  private mutating func readFencingSwitch(_ property: PacemakerXMLElement) {
    guard let name = property["name"], PacemakerCommand.fencingProperties.contains(name),
      let value = property["value"]
    else { return }
    // Of several property sets, Pacemaker takes the first.
    fencingSwitches = (fencingSwitches ?? [:]).merging([name: value]) { first, _ in first }
  }

  /// The name of the cluster property that disables fencing; nil if fencing is enabled.
  var propertyDisablingFencing: String? {
    for name in PacemakerCommand.fencingProperties {
      guard let value = fencingSwitches?[name] else { continue }
      return ["false", "no", "n", "off", "0"].contains(value.lowercased()) ? name : nil
    }
    return nil
  }

  /// True unless fencing is known to be enabled.
  var mayLackFencing: Bool { queryFailure != nil || propertyDisablingFencing != nil }

  /// True if Pacemaker runs, or has the CIB of the cluster in a file.
  func isInUse(with file: Configuration?) -> Bool {
    isRunning || clusterName == file?.totem.clusterName?.value
  }

  /// The addresses that Pacemaker moves between the nodes.
  package var floatingAddresses: Set<IPAddress> {
    Set((addresses ?? []).compactMap { IPAddress($0) })
  }

  /// The names of nodes for the rules; nil if Pacemaker does not run.
  var runningNames: [NodeID: String]? {
    guard isRunning else { return nil }
    return Dictionary(uniqueKeysWithValues: nodeNames.map { (NodeID(rawValue: $0), $1) })
  }
}
