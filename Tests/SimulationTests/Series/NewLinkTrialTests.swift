import CorosyncConf
import Synchronization
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// A new link whose network passes the rehearsal, and loses packets once corosync uses it.
@Suite(.slowInDebugBuild) struct NewLinkTrialTests {
  @Test func aLinkThatLosesPacketsIsRolledBack() {
    let (result, links) = addLink(losingPackets: true)
    guard case .rolledBack(let reasons) = result else {
      Issue.record("the result is \(String(describing: result))")
      return
    }
    #expect(reasons.contains { $0.contains("% of the packets") }, "\(reasons)")
    #expect(links == [1, 1, 1])
  }

  @Test(arguments: [false, true])
  func aGoodOrForcedLinkStays(isForced: Bool) {
    let (result, links) = addLink(
      losingPackets: isForced, forcing: isForced ? ["link-quality"] : [])
    #expect(result == .verified)
    #expect(links == [2, 2, 2])
  }

  /// Returns the result of the change, and the number of links that each daemon has in the end.
  private func addLink(losingPackets isLossy: Bool, forcing forced: Set<String> = [])
    -> (result: EditOutcome.Result?, links: [Int])
  {
    let content = Array(Simulation.content(nodes: 3).utf8)
    let world = World(seed: 1, nodes: 3, content: content, tellsStory: false)
    let simulation = Simulation(world: world)
    let addresses = Dictionary(
      uniqueKeysWithValues: (0..<3).map { node in
        (NodeID(rawValue: UInt32(node + 1)), Networks.address(of: node, in: Networks.new))
      })
    let request = EditRequest(
      .operations([AddLink(1, addresses: addresses)]), command: "link add", user: 0)
    let result = Mutex<EditOutcome.Result?>(nil)
    world.run("the test") { director in
      world.state.withLock { state in
        state.isPunctual = true
        state.networks = Networks(lossy: isLossy ? Networks.new : nil)
        for node in state.nodes.indices { state.startCorosync(node) }
      }
      world.wait(director, for: .time(.seconds(10)))
      world.start("link add", on: 0) { number in
        let editor = try? simulation.editor(of: number, on: 0, "link add", forcing: forced)
        let outcome = try? editor?.apply(request).single
        result.withLock { $0 = outcome?.result }
      }
      simulation.wait(director, most: .seconds(600))
      simulation.end(director)
    }
    let state = world.state.withLock { $0 }
    #expect(state.losses.failures == [])
    return (result.withLock { $0 }, state.nodes.map { $0.corosync.loaded?.links.count ?? 0 })
  }
}
