// Makes the same change of the running cluster from eight tasks at once, and prints their results.
import CorosyncConf
import CorosyncSafeEdit

try await withThrowingTaskGroup(of: ChangeOutcome.self) { group in
  let request = EditRequest(
    .operations([SetKey("totem.token", to: "4800")]), command: "async-callers", user: 0)
  for _ in 1...8 {
    group.addTask {
      let editor = try await SafeEditor.liveAsync(command: "async-callers")
      return try await editor.applyAsync(request, allowing: .steps)
    }
  }
  for try await outcome in group {
    if case .single(let change)? = outcome.file { print(change.result) }
  }
}
