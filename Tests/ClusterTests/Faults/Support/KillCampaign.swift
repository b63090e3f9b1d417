/// Kills the program at one call after the other, and finishes each change before the next.
struct KillCampaign {
  let bench: EditBench
  private(set) var hits = 0

  /// The points that no run reached.
  private(set) var missed: [String] = []
  private var changes = 0

  /// The number of earlier changes in each state folder.
  private let former: Int

  init(bench: EditBench, former: Int = 0) {
    self.bench = bench
    self.former = former
  }

  /// Kills the program at a point, and tries again if its threads ran in another order.
  mutating func strike(_ point: Interruption) throws {
    // On a busy machine the program checks the cluster more often, which takes more calls.
    let further = [-3, 3, -4, 4, -6, 6, 8, 0]
    for offset in point.helper == nil ? [0, 0, -1, 1, -2, 2, 0, -1, 1] + further : [0, 0, 0] {
      let change = try TokenChange(bench, number: changes, after: former)
      let isHit = try point.strike(change, offset: offset)
      try Aftermath(change: change, place: point.place).check(bySetting: changes % 2 == 1)
      changes += 1
      if isHit {
        hits += 1
        return
      }
    }
    missed.append(point.place)
  }
}
