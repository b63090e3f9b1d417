import CorosyncConf
import TestSupport
import Testing

struct ShellCommandTests {
  private static let words = [
    "plain", "", "my cluster", "it's", "a\"b", "$HOME", "`id`", "a;b", "*", "~", "#", "=ls", "a\\b",
    "nodelist.node[name=uno]", "größe", "a\tb", "\u{1B}[2J", "\u{202E}", "two\nlines\n",
  ]

  @Test(arguments: words) func aShellReadsAValueAsOneWord(_ word: String) throws {
    let command: ShellCommand = "printf '<%s>' \(word) \([word, "last"])"
    let result = try CommandProcess.run(["bash", "-c", command.description])
    #expect(result.outputBytes == Array("<\(word)><\(word)><last>".utf8), "\(command)")
    #expect(command.description.unicodeScalars.allSatisfy(TerminalEscaper.isPrintable))
  }

  @Test func plainWordsGetNoQuotes() {
    let command: ShellCommand = "corosync-edit node add \("tres") \(["--addr", "1=fd00::3"])"
    #expect(command.description == "corosync-edit node add tres --addr 1=fd00::3")
    #expect(command.isPlain && !command.appending(["a b"]).isPlain)
  }
}
