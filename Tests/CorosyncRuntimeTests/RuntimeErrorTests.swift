import CorosyncConf
import CorosyncRuntime
import TestSupport
import Testing

@Suite("Errors of the running daemon")
struct RuntimeErrorTests {
  static let wordings: [(RuntimeError, String)] = [
    (
      .callFailed(CallSite(.cmapInitialize), .library),
      "cmap_initialize: corosync is not running on this node, start it first (CS_ERR_LIBRARY)"
    ),
    (
      .callFailed(CallSite(.cmapSet, .key("totem.version")), .access),
      "cmap_set of 'totem.version': the key is read-only, change corosync.conf and reload instead"
        + " (CS_ERR_ACCESS)"
    ),
    (
      .callFailed(CallSite(.cfgNodeStatus, .node(7)), .failedOperation),
      "corosync_cfg_node_status_get of node 7: corosync knows no such node"
        + " (CS_ERR_FAILED_OPERATION)"
    ),
    (
      .callFailed(CallSite(.cmapIterate, .prefix("a\u{1B}")), .noResources),
      "cmap_iter_next of 'a\\x1B*': out of file descriptors or other resources, check 'ulimit -n'"
        + " and corosync's log (CS_ERR_NO_RESOURCES)"
    ),
    (
      .callFailed(CallSite(.cmapInitialize), CorosyncErrorCode(rawValue: 15)),
      "cmap_initialize: no space left for the connection, check 'df -h /dev/shm' (CS_ERR_NO_SPACE)"
    ),
    (
      .callFailed(CallSite(.cmapInitialize), CorosyncErrorCode(rawValue: 8)),
      "cmap_initialize: out of memory, check 'free -m' and 'df -h /dev/shm' (CS_ERR_NO_MEMORY)"
    ),
    (
      .deadlinePassed(site: CallSite(.cfgReload), wasSent: true),
      "corosync_cfg_reload_config: no answer from corosync within the deadline, the request may"
        + " still be carried out"
    ),
    (
      .noLibrary(CallSite(.cfgInitialize)),
      "corosync_cfg_initialize: corosync's libraries are missing on this machine or too old,"
        + " install corosync 3 or the packages libcmap4, libcfg7 and libvotequorum8"
    ),
    (
      .deadlinePassed(site: nil, wasSent: false),
      "corosync did not answer earlier calls within the deadline"
    ),
  ]

  @Test("an error says what failed and what to do", arguments: wordings)
  func description(error: RuntimeError, expected: String) {
    #expect("\(error)" == expected)
  }

  @Test("the outcome is unknown only of a change that was sent")
  func outcome() {
    let reload = CallSite(.cfgReload)
    #expect(RuntimeError.deadlinePassed(site: reload, wasSent: true).outcomeIsUnknown)
    #expect(!RuntimeError.deadlinePassed(site: reload, wasSent: false).outcomeIsUnknown)
    #expect(RuntimeError.callFailed(reload, .library).outcomeIsUnknown)
    #expect(!RuntimeError.callFailed(reload, .tryAgain).outcomeIsUnknown)
    #expect(RuntimeError.callFailed(reload, .access).outcomeIsUnknown, "the others may have it")
    let expected = CallSite(.votequorumSetExpected)
    #expect(RuntimeError.deadlinePassed(site: expected, wasSent: true).outcomeIsUnknown)
    let read = CallSite(.cmapGet, .key("totem.token"))
    #expect(!RuntimeError.deadlinePassed(site: read, wasSent: true).outcomeIsUnknown)
    #expect(!RuntimeError.callFailed(read, .library).outcomeIsUnknown)
  }

  @Test("the facts can be had without the words")
  func facts() {
    let error = RuntimeError.callFailed(CallSite(.cmapSet, .key("totem.version")), .access)
    #expect(error.site?.subject == .key("totem.version"))
    #expect(error.code == .access)
    #expect(RuntimeError.noQuorumProvider.code == nil)
  }

  #if Runtime
  @Test("a program starts without corosync's libraries, and says what to install")
  func noLibrary() throws {
    // The dynamic linker looks in this folder first, and the empty file ends its search.
    let folder = try CommandFolder()
    try folder.write("libcmap.so.4", "")
    let result = try CommandProcess.run(
      [try LabCluster.probe, "get", "totem.token"],
      environment: CommandProcess.plainEnvironment.merging(["LD_LIBRARY_PATH": folder.path]) { $1 })
    #expect(result.status == 3)
    #expect(result.errors.hasPrefix("\(RuntimeError.noLibrary(CallSite(.cmapInitialize)))\n"))
  }
  #endif
}

private let header = "/usr/include/corosync/corotypes.h"

@Suite("Error codes")
struct CorosyncErrorCodeTests {
  @Test(
    "every code of the header has its name and number, and no other",
    .enabled(
      if: (try? CommandFile.text(header)) != nil, "needs the headers of libcorosync-common-dev"))
  func complete() throws {
    let text = try CommandFile.text(header)
    var expected: [String] = []
    for line in text.split(separator: "\n") {
      let words = line.split { " \t=,".contains($0) }
      guard words.count >= 2, words[0] == "CS_OK" || words[0].hasPrefix("CS_ERR_"),
        let number = UInt32(words[1])
      else { continue }
      expected.append("\(number) \(words[0])")
    }
    #expect(expected.count == 30)
    #expect(CorosyncErrorCode.known.map { "\($0.rawValue) \($0.name)" } == expected)
  }

  @Test("a code says its name and number beside the words", arguments: CorosyncErrorCode.known)
  func words(code: CorosyncErrorCode) {
    #expect("\(code)".hasSuffix(" (\(code.name), \(code.rawValue))"))
    #expect(!"\(code)".hasPrefix("unknown"))
  }

  @Test("a number without a name is still told")
  func unknown() {
    #expect("\(CorosyncErrorCode(rawValue: 99))" == "unknown error (CS_ERR_99, 99)")
  }
}
