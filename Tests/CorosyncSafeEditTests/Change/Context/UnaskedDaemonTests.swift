import Testing

@testable import CorosyncSafeEdit

/// Changes by a program that can't ask the corosync that uses the file.
struct UnaskedDaemonTests {
  @Test(arguments: [(false, true), (true, true), (false, false), (true, false)])
  func theFileIsWrittenOnlyForThisNodeAndWithoutAReload(isHere: Bool, isLoaded: Bool) throws {
    var bench = try TwinBench()
    bench.options.nodeSetup.unaskedDaemon = "it has no libraries"
    (bench.options.leavesOthers, bench.options.isLoaded) = (isHere, isLoaded)
    let outcome = try? bench.setToken(withCluster: false)
    let isAskedFor = isHere && !isLoaded
    #expect((outcome != nil) == isAskedFor)
    #expect(try bench.text().contains("token: 5000") == isAskedFor)
  }
}
