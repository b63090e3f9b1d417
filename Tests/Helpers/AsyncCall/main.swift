// Makes the asynchronous call that its argument names, and prints the result.
import CorosyncConf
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

/// Has only the methods that the protocol requires, and says no to each question.
struct Refuser: EditObserver {
  func confirm(_ plan: ChangePreview) -> Bool { refuse() }
  func goOn(with step: SeriesStep) -> Bool { refuse() }
  func report(_ event: EditEvent) {}

  private func refuse() -> Bool {
    print("declined")
    return false
  }
}

func request(_ operation: any EditOperation) -> EditRequest {
  EditRequest(.operations([operation]), command: name, user: 0)
}

/// Makes the call that the last argument names with a ``Refuser``.
func refuse() async throws {
  let editor = try await SafeEditor.liveAsync(command: name, observer: Refuser())
  let jobs = try JobRunner(command: name, observer: Refuser())
  switch CommandLine.arguments.last {
  case "remove": _ = try await jobs.runAsync(.removeNodes(["tres"]))
  case "repair": _ = try await jobs.repairAsync()
  case "recover": _ = try await editor.recoverAllAsync()
  case "reload": _ = try editor.reload()
  case "steps":
    let move = ReaddressLink(0, addresses: [1: "10.10.1.1", 2: "10.10.1.2", 3: "10.10.1.3"])
    _ = try await editor.applyAsync(request(move), allowing: .steps)
  case "full-stop":
    let renaming = SetKey("totem.cluster_name", to: "other")
    _ = try await editor.applyAsync(request(renaming), allowing: .restart)
  default:
    _ = try await editor.applyAsync(request(SetKey("totem.netmtu", to: "1400")), allowing: .restart)
  }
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
case "refuse":
  do { try await refuse() } catch { print(error) }
case "set-unconfirmed":
  var options = EditOptions()
  options.confirmWithin = 300
  let editor = try await SafeEditor.liveAsync(command: name, options: options)
  let outcome = try await editor.applyAsync(request(SetKey("totem.token", to: "4000")))
  print("succeeded: \(outcome.isSuccess), waits: \(outcome.awaitsConfirmation)")
default:
  print("usage: \(name) (confirm | renew-key | decline-job | resume | examine | repair)")
  print("       \(name) (preview | describe) FILE")
  print("       \(name) (set-unconfirmed | refuse CALL)")
}
