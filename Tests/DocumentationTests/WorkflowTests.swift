import TestSupport
import Testing

private let hasYAML =
  (try? CommandProcess.run(["/usr/bin/python3", "-c", "import yaml"]))?.status == 0

/// The jobs of the release workflow, as far as its text decides which of them run.
@Suite(.slow, .enabled(if: hasYAML, "needs python3-yaml"))
struct WorkflowTests {
  /// Returns the items of a list, given as an expression in Python about the workflow `file`.
  private func list(_ expression: String) throws -> [String] {
    let items = try Pipeline.read(
      ".github/workflows/release.yml", #""\n".join(\#(expression))"#)
    return items.split(separator: "\n").map(String.init)
  }

  /// Returns the jobs that run for an event if none fails, and all optional uploads are enabled.
  ///
  /// Fails for a condition of another form, such as `always()`, which would override `needs`.
  private func jobs(for event: String) throws -> Set<String> {
    var running: Set<String> = []
    for job in try list("file['jobs']") {
      let needs = try list("[str(file['jobs']['\(job)'].get('needs', ''))]")
        .flatMap { $0.matches(of: /[\w-]+/).map { String($0.0) } }
      var isWanted = true
      for condition in try list("[file['jobs']['\(job)'].get('if', '')]") {
        if condition.wholeMatch(of: /vars\.\w+ == 'true'/) != nil { continue }
        let wanted = try #require(condition.wholeMatch(of: /github\.event_name == '(\w+)'/))
        isWanted = wanted.1 == event
      }
      if isWanted, running.isSuperset(of: needs) { running.insert(job) }
    }
    return running
  }

  @Test func `a manual run builds and tests, and only a pushed tag publishes`() throws {
    // YAML 1.1 reads the key "on" as true.
    #expect(try list("file[True]") == ["push", "workflow_dispatch"])
    #expect(try list("file[True]['push']") == ["tags"])
    let rehearsed = try jobs(for: "workflow_dispatch")
    #expect(rehearsed == ["test", "build", "try"])
    #expect(try jobs(for: "push") == rehearsed.union(["publish", "image", "pypi"]))

    #expect(try list("file['permissions'].values()") == ["read"])
    let privileged = try list("name for name, job in file['jobs'].items() if 'permissions' in job")
    #expect(rehearsed.isDisjoint(with: privileged))
  }

  /// The timeout of a job cancels it, which `continue-on-error` does not cover.
  @Test(arguments: ["build", "try"])
  func `a hang on arm64 fails a step before its job is cancelled`(name: String) throws {
    let job = "file['jobs']['\(name)']"
    #expect(try !list(job).contains("timeout-minutes"))
    let minutes = try list("str(step.get('timeout-minutes')) for step in \(job)['steps']")
    let limits = minutes.compactMap { Int($0) }
    let defaultLimitOfJobs = 360
    #expect(limits.count == minutes.count && limits.reduce(0, +) < defaultLimitOfJobs)
  }
}
