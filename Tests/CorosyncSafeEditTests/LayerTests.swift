import CorosyncStore
import SystemPackage
import TestSupport
import Testing

/// The folders of the module use each other in one direction.
struct LayerTests {
  /// A folder may use only the types of its own layer, and of those before it.
  private static let layers = [
    ["Advice", "Host", "Proxmox", "Records", "Workloads"], ["Screen"], ["Cluster", "Checks"],
    ["Remote"], ["Change"], ["Doctor", "Status"], ["Jobs"], ["Agent"], ["EntryPoints"],
  ]
  private static let module = "Sources/CorosyncSafeEdit"

  @Test func `every folder is in a layer`() throws {
    #expect(Set(try names(in: Self.module)) == Set(Self.layers.joined() + ["Documentation.docc"]))
  }

  @Test func `no folder names a type of a later one`() throws {
    var files: [(path: String, layer: Int, code: [Substring])] = []
    for (layer, folders) in Self.layers.enumerated() {
      for path in try folders.flatMap({ try sources(in: "\(Self.module)/\($0)") }) {
        files.append((path, layer, try code(of: path)))
      }
    }
    var owners: [Substring: Int] = [:]
    for file in files {
      for name in file.code.compactMap(topLevelType) { owners[name] = file.layer }
    }
    #expect(owners["SafeEditor"] == Self.layers.firstIndex(of: ["Change"]))
    let violations = files.flatMap { file in
      // A name after a dot is a member of another type.
      let words = file.code.flatMap { $0.split { !$0.isLetter && !$0.isNumber && $0 != "." } }
      return Set(words.map { $0.prefix { $0 != "." } }).sorted().compactMap { name in
        owners[name].flatMap {
          $0 > file.layer ? "\(file.path) uses \(name) of \(Self.layers[$0])" : nil
        }
      }
    }
    for violation in violations { Issue.record("\(violation)") }
  }

  /// The folders and files that are the real machine and the real daemon, by the starts of their
  /// paths; the simulation replaces them.
  private static let realMachine = [
    "Host/", "Proxmox/", "Workloads/", "Cluster/LocalCluster.swift", "Cluster/RollbackSignal.swift",
    "Cluster/Verification/PmxcfsWait.swift", "Remote/Connections/", "Remote/Proxmox/",
    "Remote/SSH/", "Remote/Machines/RealMachineEnvironment", "Remote/Machines/FolderFault+Reading",
    "Remote/Machines/MachineState+Here", "Remote/Machines/StoreAndDaemon.swift",
    "Doctor/Survey/MachineDiagnostics+",
    // The default clock of a runtime is the real one.
    "Cluster/ClusterRuntime.swift",
  ]

  /// The files in which a program begins, and so chooses the real machine.
  private static let entryPoints = [
    "Agent/Agent.swift", "Change/Context/StoreAndDaemon+Editor.swift",
    "Change/Guard/ChangeGuard+Watch.swift", "Doctor/Doctor.swift", "EntryPoints/LocalMachine.swift",
    "Jobs/RenewKeyJob.swift", "Jobs/Runner/JobRunner.swift", "Remote/Reach/NodeReach.swift",
  ]

  /// The beginnings of expressions that read the real machine.
  private static let directReads = [
    ".here(", ".ofThisMachine(", ".system(", "Resolver.system", "?? .system", " = .system",
    ": .system", "LocalCluster", "LocalDaemonProcess.find(", "LocalDaemonProcess.file(",
    "LocalDaemonProcess.startsWith(", "LocalFileSystem(", "BoundedFileSystem(", "FileReader.",
    "WorkloadFileReader(", "ExternalProgram(", "SystemClock(", "ContinuousClock", "KernelNetwork(",
    "KernelRoute.", "NetworkInterface.all(", "NetworkInterface.addresses(",
    "NetworkInterface.traffic(", "ICMPPingProbe(", "ARPListener(", "PathProbe(", "PathMTUProbe(",
    "ReachabilityProbe.answer", "ProgramOnPort.", "ProcessStatus(", "DaemonLogReader(",
    "QdeviceStatusReader.status(", "PacemakerFacts.put", "PmxcfsGroups.unsynchronizedNodes(",
    "GuardUnit(", "SystemLog.", "examineThisMachine(", "hostName()", "isInstalled(\"", "getpid(",
    "stat(", "usleep(", "_OK)",
  ]

  @Test func `only the real machine reads the real machine`() throws {
    for path in try sources(in: Self.module) {
      let file = path.dropFirst(Self.module.count + 1)
      if Self.realMachine.contains(where: { file.hasPrefix($0) }) { continue }
      let mayChoose = Self.entryPoints.contains(String(file))
      let forbidden = Self.directReads + (mayChoose ? [] : ["RealMachineEnvironment"])
      let text = Array(try code(of: path).joined(separator: "\n").utf8)
      for read in forbidden where text.hasExpression(beginningWith: read) {
        Issue.record("\(path) has \"\(read)\"; ask its MachineEnvironment instead")
      }
    }
  }

  @Test func `no code depends on the type of the daemon or the machine`() throws {
    let cast =
      /\b(?:as[?!]|is) \(?(?:any )?(?:LocalCluster|\w*Runtime|RealMachine\w*|KernelNetwork)\b/
    var protocols: [Substring] = []
    for path in try sources(in: Self.module) + sources(in: "Sources/corosync-edit") {
      for line in try code(of: path) {
        let mayCast = ["as?", "as!", "is"].contains(where: line.split(separator: " ").contains)
        if mayCast, line.contains(cast) { Issue.record("\(path) has a cast: \(line)") }
        if let name = topLevelType(line), name.hasSuffix("Runtime") { protocols.append(name) }
      }
    }
    #expect(protocols == ["ClusterRuntime"])
  }

  /// Returns the lines of a file that are no comments.
  private func code(of path: String) throws -> [Substring] {
    try Repository.lines(path).filter { !$0.drop { $0 == " " }.hasPrefix("//") }
  }

  /// Returns the name of the type that a line declares for the whole module; nil for other lines.
  private func topLevelType(_ line: Substring) -> Substring? {
    guard !line.hasPrefix(" ") else { return nil }
    let words = line.split { !$0.isLetter && !$0.isNumber }
      .drop { ["public", "package", "final", "indirect"].contains($0) }
    let kinds: [Substring?] = ["struct", "class", "enum", "actor", "protocol", "typealias"]
    return kinds.contains(words.first) ? words.dropFirst().first : nil
  }

  private func sources(in folder: String) throws -> [String] {
    try names(in: folder).sorted().map { "\(folder)/\($0)" }
      .filter { !$0.hasSuffix(".docc") }
      .flatMap { $0.hasSuffix(".swift") ? [$0] : try sources(in: $0) }
  }

  private func names(in folder: String) throws -> [String] {
    try LocalFileSystem().names(in: FilePath(Repository.path(folder))).map(\.string)
  }
}

extension [UInt8] {
  /// True if a text occurs, and is not just the end of a longer name.
  fileprivate func hasExpression(beginningWith text: String) -> Bool {
    let wanted = Array(text.utf8)
    func isLetter(at index: Int) -> Bool { Character(Unicode.Scalar(self[index])).isLetter }
    var start = 0
    while let found = self[start...].firstIndex(of: wanted[0]) {
      start = found + 1
      guard self[found...].starts(with: wanted) else { continue }
      let continuesName = found > 0 && isLetter(at: found) && isLetter(at: found - 1)
      if !continuesName { return true }
    }
    return false
  }
}
