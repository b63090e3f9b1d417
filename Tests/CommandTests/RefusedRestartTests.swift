import CorosyncSafeEdit
import Testing

@testable import corosync_edit

/// With `--restart`, the restart can be refused after the file was changed.
@Suite struct RefusedRestartTests {
  @Test func `the refusal has its reason, and does not say that nothing was written`() {
    let error = SafeEditError.nodeRefused("dos", reason: "its disk is full")
    #expect(
      error.lines(for: "corosync.conf", state: "the file is in place") == [
        "error: dos: its disk is full", "error: the file is in place",
      ])
  }
}
