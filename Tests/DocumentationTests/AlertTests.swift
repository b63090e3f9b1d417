import TestSupport
import Testing

/// The alert rules for Prometheus ask for metrics that the program writes.
struct AlertTests {
  @Test func `every metric of the rules exists`() throws {
    let report = try Repository.text(
      "Sources/corosync-edit/Commands/Status/VerifyPrometheusMetrics.swift")
    let known = Set(report.matches(of: /add\(\s*"(\w+)"/).map { "corosync_\($0.1)" })
    let rules = try Repository.text("Examples/monitoring/alerts.yml")
    let expressions = rules.split(separator: "\n").filter { $0.contains(" expr: ") }
    let asked = Set(expressions.flatMap { $0.matches(of: /\bcorosync_\w+/).map { String($0.0) } })
    #expect(asked.count >= 7)
    #expect(asked.subtracting(known) == [])
  }
}
