import CorosyncConf
import Testing

@Suite struct CountedWordsTests {
  @Test(arguments: [(0, "0 votes"), (1, "1 vote"), (2, "2 votes")])
  func aNumberHasTheWordThatGoesWithIt(number: Int, text: String) {
    #expect(counted(number, "vote") == text)
  }
}
