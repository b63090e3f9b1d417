import CorosyncConf
import Testing

@testable import CorosyncSafeEdit

struct CommandPlaceTests {
  @Test(
    arguments: [
      (ShellCommandPrefix.plain, "corosync-edit show"),
      (
        ShellCommandPrefix(needsSudo: true, program: "/a/corosync-edit"),
        "sudo /a/corosync-edit show"
      ),
      (nil, "corosync-edit show # without the package, it is in /var/lib/corosync-edit/program"),
    ] as [(ShellCommandPrefix?, String)])
  func theRestOfTheLineCanBePasted(shell: ShellCommandPrefix?, line: String) {
    let place = CommandPlace(name: "dos", shell: shell)
    #expect(place.advice(toRun: "corosync-edit show") == "run on dos: \(line)")
  }

  @Test func otherProgramsNeedNoPath() {
    #expect(CommandPlace(name: "dos", shell: nil).advice(toRun: "ip addr") == "run on dos: ip addr")
  }
}
