// Makes the asynchronous call that its argument names, and prints the result.
import CorosyncSafeEdit
import CorosyncStore

let name = "async-call"
switch CommandLine.arguments.dropFirst().first {
case "confirm":
  let entry = try await SafeEditor.liveAsync(command: name).decideAsync(.confirmed)
  print(entry == nil ? "nothing waits" : "confirmed")
case "renew-key":
  print(try await JobRunner(command: name).runAsync(.renewKey).result)
case "resume":
  let outcome = try await JobRunner(command: name).resumeAsync()
  print(outcome.map { "\($0.result)" } ?? "no job")
case "examine":
  for cause in try await Doctor().examineAsync().causes where cause.isBlocking {
    print(cause.node ?? "the cluster")
  }
case "repair":
  print(try await JobRunner(command: name).repairAsync().result)
default:
  print("usage: \(name) (confirm | renew-key | resume | examine | repair)")
}
