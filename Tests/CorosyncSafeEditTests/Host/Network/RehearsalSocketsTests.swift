import CorosyncConf
import Glibc
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// One end of a rehearsal on the loopback interface, against a peer that the test plays.
@Suite(.serialized, .needsLab) struct RehearsalSocketsTests {
  private let path = UDPPath(local: "127.0.7.1", remote: "127.0.7.2", port: 25405)

  private func socket(at address: String, port: UInt16) throws -> Socket {
    let socket = try #require(Socket(family: AF_INET, type: SOCK_DGRAM))
    try socket.bind(to: #require(IPAddress(address)), port: port)
    return socket
  }

  @Test func onlyThePeersReplyInThisRunCounts() throws {
    let sockets = try RehearsalSockets(
      .init(token: 7, paths: [path]), under: #require(RehearsalLock()))
    let local = try #require(IPAddress(path.local))
    let peer = try socket(at: path.remote, port: path.port)
    let strangers = try [
      socket(at: "127.0.7.3", port: path.port), socket(at: path.remote, port: 0),
    ]
    _ = sockets.measure([path])

    let reply = RehearsalDatagram(token: 7, kind: .reply, number: 0).bytes
    let request = RehearsalDatagram(token: 7, kind: .request, number: 0).bytes
    for stranger in strangers {
      for bytes in [reply, request] { stranger.send(bytes, to: local, port: path.port) }
    }
    var strays = reply.indices.map { Array(reply.prefix($0)) }
    strays.append(request)
    strays.append(Array(repeating: 255, count: 60000))
    strays.append(RehearsalDatagram(token: 8, kind: .reply, number: 0).bytes)
    strays.append(RehearsalDatagram(token: 7, kind: .reply, number: .max, delay: .max).bytes)
    for bytes in strays { peer.send(bytes, to: local, port: path.port) }
    #expect(sockets.measure([path])[path] == RehearsedPath.Result())
    #expect(strangers.allSatisfy { $0.receive(upTo: 1) == nil })

    peer.send(reply, to: local, port: path.port)
    #expect(sockets.measure([path])[path]?.latency != nil)
    #expect(RehearsalLock() == nil)
    #expect(ProgramOnPort.others(at: [Int(path.port)], on: [local]) == [])

    #expect(sockets.close())
    #expect(RehearsalLock() != nil)
    _ = try socket(at: path.local, port: path.port)
  }
}
