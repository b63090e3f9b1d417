import TestSupport
import Testing

@testable import LintTestSupport

struct FileDiscoveryTests {
  @Test func `a search and a hook pick the same files, by name and content`() throws {
    let bench = try LintBench()
    let picked = ["corosync.conf.v2.erb", "hacluster_corosync.conf.j2", "listed.cfg"]
    let skipped = [".hidden/corosync.conf", "corosync.conf.bak", "other.conf"]
    for name in picked + skipped { try bench.write(name, "<% a = 1\n%>\n" + LintBench.faulty) }
    let others = [
      ".corosync-edit": "files: *.cfg\n", "corosync.service.j2": "[Unit]\n",
      "corosync.sh": "cat <<END\n\(goodFile)END\n", "corosync-logrotate.conf": "/var/log/a {\n}\n",
    ]
    for (name, text) in others { try bench.write(name, text) }
    let named: [String] = picked + skipped + others.keys
    for paths in [["."], ["--discover"] + named] {
      let result = try bench.run(["lint", "--format", "json"] + paths)
      #expect(
        Set(try decode([FindingDocument].self, result).map(\.file)) == Set(picked), "\(result)")
    }
    #expect(try bench.lint("--discover", "corosync.sh").status == 0)
  }

  @Test func `a pattern that matches nothing is named`() throws {
    let bench = try LintBench()
    try bench.write(".corosync-edit", "exclude: \"old clusters\" gone gone/a\nfiles: *.cfg\n")
    try bench.write("clusters/corosync.conf", LintBench.faulty)
    try bench.write("gone/a/corosync.conf", goodFile)
    let result = try bench.lint(".")
    let named = result.errors.matches(of: /warning: .*: "(.*)" in "/).map { $0.1 }
    #expect(result.status == 1 && named == ["*.cfg", "old clusters"], "\(result)")
  }
}
