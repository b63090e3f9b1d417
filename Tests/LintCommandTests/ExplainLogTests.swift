import CorosyncConf
import CorosyncReport
import TestSupport
import Testing

@testable import LintTestSupport

/// `explain` for log messages.
struct ExplainLogTests {
  /// Every command that the advice names must exist.
  @Test func everyCommandOfTheAdviceExists() throws {
    let bench = try LintBench()
    let commands = Set(
      DaemonMessage.all.flatMap { message in
        message.advice.matches(of: /"corosync-edit ([a-z]+(?: [a-z]+)?)/).map { String($0.1) }
      })
    #expect(commands.count > 8)
    for command in commands {
      let words = command.split(separator: " ").map(String.init)
      let isGroup = ["link", "node", "qdevice", "quorum"].contains(words[0])
      let name = isGroup ? words : [words[0]]
      // For an unknown subcommand, the parser prints the help of the group.
      let help = try bench.run(name + ["--help"])
      let usage = "USAGE: corosync-edit \(name.joined(separator: " ")) "
      #expect(help.status == 0 && help.output.contains(usage), "\(command)")
    }
  }

  @Test(arguments: ["gzip", "iconv -t UTF-16"])
  func `input that is not text gets one message`(converter: String) throws {
    let line = "Mar 05 03:14:15 uno pmxcfs[90]: [status] notice: node lost quorum"
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    let result = try CommandProcess.run(
      ["sh", "-c", "echo \"$1\" | \(converter) | \"$0\" explain -", program, line])
    #expect(result.status == 2 && result.output.isEmpty)
    #expect(result.errors.contains("the input is not UTF-8 text"))
  }

  @Test func `the name of a file gets the commands that read it`() throws {
    let bench = try LintBench()
    try bench.write("my log", "Nov 21 04:05:09 uno pmxcfs[9]: [status] notice: node lost quorum\n")
    let result = try bench.run(["explain", "my log"])
    #expect(result.status == 1 && result.errors.contains("is a file"), "\(result)")
    #expect(result.errors.contains("corosync-edit explain - <'my log'"), "\(result)")
  }

  @Test func `the lines that a wrapped log loses are counted`() throws {
    let text = """
      -- Boot 3f2a --
      Nov 21 04:05:06 uno corosync[12]:   [KNET  ] link: host: 2 link: 0 is down
      -- Boot 91bc --
      Nov 21 04:05:09 uno pmxcfs[9]: [status] notice: node
      lost quorum
      """
    let result = try LintBench().run(["explain", "-"], input: text)
    #expect(result.errors.contains("skipped 1 line without a time"), "\(result)")
  }

  @Test func aLogIsToldOnceAndWorstFirst() throws {
    let text = """
      Nov 21 04:05:06 uno corosync[12]:   [KNET  ] link: host: 2 link: 0 is down
      Nov 21 04:05:07 uno corosync[12]:   [KNET  ] link: host: 3 link: 0 is down
      Nov 21 04:05:08 uno sshd[812]: Accepted publickey for root
      Nov 21 04:05:09 uno corosync[12]:   [TOTEM ] A new membership (1.2f) was formed. Members
      Nov 21 04:05:09 uno pmxcfs[9]: [status] notice: node lost quorum
      Nov 21 04:05:11 uno corosync[12]:   [KNET  ] link: host: 2 link: 0 is down
      """
    let bench = try LintBench()
    let result = try bench.run(["explain", "-"], input: text)
    #expect(result.status == 0 && result.errors.isEmpty)
    let heads = result.lines.filter { !$0.hasPrefix(" ") && !$0.isEmpty }
    #expect(
      heads == [
        "critical: [status] notice: node lost quorum",
        "warning: [KNET  ] link: host: 2 link: 0 is down",
        "notice: [TOTEM ] A new membership (1.2f) was formed. Members",
      ])
    #expect(result.lines.contains("  seen:   3 times, from Nov 21 04:05:06 to Nov 21 04:05:11"))
    #expect(result.lines.contains("  seen:   once, Nov 21 04:05:09"))
    let json = try bench.run(["explain", "-", "--format", "json"], input: text)
    #expect(json.output.contains("\"count\" : 3") && json.output.contains("\"line\" : 5"))
    let nothing = try bench.run(["explain", "-"], input: "one\ntwo\n")
    #expect(nothing.status == 1 && nothing.errors.contains("no known message in 2 lines"))
  }
}
