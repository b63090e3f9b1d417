// Makes the asynchronous call that its argument names, and prints the result.
import CorosyncSafeEdit
import CorosyncStore
import FoundationEssentials

let name = "async-call"

/// Returns the plan for applying the file that the last argument names.
func preview() async throws -> ChangePreview? {
  let bytes = Array(try Data(contentsOf: URL(filePath: CommandLine.arguments.last ?? "")))
  var options = EditOptions()
  options.isDryRun = true
  let editor = try await SafeEditor.liveAsync(command: name, options: options)
  let request = EditRequest(owned: bytes, command: name, user: 0)
  return try await editor.applyAsync(request, allowing: .steps).preview
}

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
case "preview":
  print(String(decoding: try JSONEncoder().encode(["preview": await preview()]), as: UTF8.self))
case "describe":
  print(try await preview()?.description ?? "no plan")
case "decline-job":
  let observer = AskingObserver { plan in
    print(plan)
    return false
  }
  let outcome = try? await JobRunner(command: name, observer: observer).runAsync(.renewKey)
  print(outcome == nil ? "declined" : "ran")
default:
  print("usage: \(name) (confirm | renew-key | decline-job | resume | examine | repair)")
  print("       \(name) (preview | describe) FILE")
}
