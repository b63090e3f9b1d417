import CorosyncStore
import SystemPackage
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// Starts and restarts of the program that guards a change.
@Suite(.slow) struct GuardProcessTests {
  private let folder: CommandFolder

  init() throws { folder = try CommandFolder() }

  /// Starts a script instead of the program; each start writes a line to a file.
  private func start(_ script: String) throws -> GuardProcess {
    let program = try folder.write(
      "guard", "#!/bin/sh\necho started >>'\(folder["starts"])'\n\(script)\n", mode: 0o755)
    let id = try #require(EntryID("20260101T000000Z-000001"))
    return GuardProcess(for: id, state: FilePath(folder.path), executable: FilePath(program)) { _ in
    }
  }

  private var starts: Int {
    ((try? CommandFile.text(folder["starts"])) ?? "").split(separator: "\n").count
  }

  /// Waits without blocking a thread that the restarts may need.
  private func waitForEnd(of watcher: GuardProcess) async throws {
    while watcher.isWanted { try await Task.sleep(for: .milliseconds(20)) }
  }

  @Test func oneThatCanNotLiveIsGivenUp() async throws {
    let watcher = try start("kill -SEGV $$")
    try await waitForEnd(of: watcher)
    // On a busy machine a start can last so long that the count begins anew.
    #expect(starts >= GuardProcess.attempts)
    #expect(!watcher.isRunning(within: .zero))
  }

  @Test func oneThatIsKilledIsStartedAgainUntilItsWorkIsDone() async throws {
    let watcher = try start("[ $(wc -l <'\(folder["starts"])') -ge 3 ] || kill -KILL $$")
    try await waitForEnd(of: watcher)
    #expect(starts == 3)
  }
}
