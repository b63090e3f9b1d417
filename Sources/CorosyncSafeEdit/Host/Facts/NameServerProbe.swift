import CorosyncConf
import CorosyncStore
import Glibc

/// Asks a name server directly, because the C library does not always tell that it is silent.
enum NameServerProbe {
  private static let port: UInt16 = 53
  private static let timeLimit = Duration.seconds(2)

  /// A query for the name servers of the root zone; without recursion, it is answered at once.
  ///
  /// Source: RFC 1035, section 4.1.
  private static let query: [UInt8] = {
    let header: [UInt8] = [0, 1, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0]
    let question: [UInt8] = [0, 0, 2, 0, 1]
    return header + question
  }()

  /// True if there are servers, and each was asked and has sent no reply, not even an error.
  static func areSilent(_ servers: [String]) -> Bool {
    let probes = servers.map { server in
      BackgroundResult(onThread: true) { IPAddress(server).map(isSilent) ?? false }
    }
    return !probes.isEmpty && probes.allSatisfy(\.value)
  }

  private static func isSilent(_ server: IPAddress) -> Bool {
    let file = socket(server.socketFamily, Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
    guard file >= 0 else { return false }
    defer { close(file) }
    guard server.withSocketAddress(port: port, { connect(file, $0, $1) }) == 0,
      send(file, query, query.count, 0) == query.count
    else { return true }
    let hasReplied = SystemClock().poll(every: .milliseconds(5), within: timeLimit) { () -> Bool? in
      var byte: UInt8 = 0
      if recv(file, &byte, 1, Int32(MSG_DONTWAIT)) >= 0 { return true }
      return errno == EAGAIN ? nil : false
    }
    return hasReplied != true
  }
}
