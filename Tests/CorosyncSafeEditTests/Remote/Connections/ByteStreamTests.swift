import Glibc
import SystemPackage
import Testing

@testable import CorosyncSafeEdit

struct ByteStreamTests {
  /// The tests have no handler for SIGPIPE, like most programs that link the library.
  @Test func `a write to a lost connection throws, and leaves no signal behind`() throws {
    let pipe = try FileDescriptor.pipe()
    try pipe.readEnd.close()
    let stream = FileDescriptorStream(input: pipe.writeEnd, output: pipe.writeEnd)
    defer { stream.close() }
    #expect(throws: JSONLineChannel.ConnectionLost.self) { try stream.write([1]) }
    var pending = sigset_t()
    sigpending(&pending)
    #expect(sigismember(&pending, SIGPIPE) == 0)
  }
}
