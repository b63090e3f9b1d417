import TestSupport
import Testing

/// Commands that write take their file only with `--file`, unlike those that read.
struct StrayFileArgumentCheckTests {
  /// FILE stands for another configuration file.
  @Test(arguments: [
    "set totem.cluster_name new FILE", "set totem.cluster_name FILE new",
    "set totem.cluster_name FILE", "set FILE totem.token 5000", "set FILE totem.token=5000",
    "set totem.cluster_name new missing.conf", "set totem.cluster_name new /no/such",
    "set totem.cluster_name new -", "set missing.conf totem.token 5000",
    "set logging.logfile /var/log/a FILE", "unset totem.token FILE", "unset FILE totem.token",
    "unset totem.token missing.conf", "unset totem.token -", "node rename dos FILE",
    "node add FILE --addr 10.0.0.3", "qdevice add FILE --algorithm ffsplit",
  ])
  func nothingIsWritten(command: String) throws {
    let bench = try CommandBench()
    let other = try bench.folder.write("other", CommandBench.content)
    let words = command.split(separator: " ").map { $0 == "FILE" ? other : String($0) }
    let result = try CommandProcess.run(try bench.words(words + ["--yes"]))
    #expect(result.status == 64, "\(result)")
    #expect(
      try bench.text() == CommandBench.content && CommandFile.text(other) == CommandBench.content)
  }

  @Test(arguments: [
    ["two", "words"], ["/bin/ping", "10.0.0.9"], ["/usr/bin/test -e /etc/hosts"], ["/etc/hosts"],
  ])
  func otherValuesAreWritten(words: [String]) throws {
    let bench = try CommandBench(CommandBench.content + "notes {\n}\n")
    let result = try CommandProcess.run(try bench.words(["set", "--yes", "notes.text"] + words))
    #expect(result.status == 0, "\(result)")
    #expect(try bench.text().contains("text: \(words.joined(separator: " "))\n"))
  }
}
