import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

@Suite struct PacemakerTaskTests {
  @Test(arguments: [(0, 1), (5, 6), (100, 10)])
  func aRemovalIsRepeatedWhileTheControllerDropsIt(dropped: Int, expected: Int) {
    var removals = 0
    PacemakerTask.forget("tres") { tool in
      if "\(tool.command)".contains("--remove=tres") { removals += 1 }
      let stale = removals > dropped ? "" : "3 tres lost\n"
      return Array("1 uno member\n2 tres2 member\n\(stale)".utf8)
    }
    #expect(removals == expected)
  }
}
