import TestSupport
import Testing

@testable import LintTestSupport

/// `lint` on a directory with templates.
struct TemplateCommandTests {
  @Test func `the lines that turn rules off are named`() throws {
    let bench = try LintBench()
    let text = goodFile.replacing("totem {", with: "{{ header }}\ntotem {\n{{ more }}")
    let result = try bench.lint(bench.write("corosync.conf.j2", text))
    #expect(result.status == 0)
    #expect(result.errors.contains("j2:1: note: this line can write any sections"), "\(result)")
    #expect(result.errors.contains("j2:3: note: this line can write any keys"), "\(result)")
  }

  @Test func `repairs and fmt leave a template as it is`() throws {
    let bench = try LintBench()
    let texts = TemplateSample.all.map {
      $0.text.replacing("two_node: 1", with: "two_node: 1 # both")
    }
    let names = try texts.enumerated().map { try bench.write("\($0)/corosync.conf.tpl", $1) }
    #expect(try bench.lint("--fix", "--unsafe", ".").status == 1)
    #expect(try bench.run(["fmt"] + names).status == 1)
    #expect(try names.map { try CommandFile.text($0) } == texts)
  }
}
