import CorosyncStore
import SystemPackage

/// Keeps what a login prints, such as a greeting from `.bashrc`, out of a remote command's output.
package enum LoginOutputFilter {
  /// Runs ssh with a script that first prints ``SSHCommand/startMark``; returns its exit status.
  ///
  /// The output of the login is dropped. If the script never starts, that output may say why, and
  /// goes to the error output.
  package static func runSSH(_ arguments: [String]) throws -> Int32 {
    let pipe = try FileDescriptor.pipe()
    let ssh = BackgroundResult(onThread: true) {
      defer { try? pipe.writeEnd.close() }
      return Result { try ExternalProgram.runOnTerminal("ssh", arguments, output: pipe.writeEnd) }
    }
    do {
      try pipe.readEnd.closeAfter { try copyOutput(from: pipe.readEnd) }
    } catch Errno.brokenPipe {
      // The reader has gone, which ssh now notices too.
    }
    return try ssh.value.get()
  }

  private static func copyOutput(from pipe: FileDescriptor) throws {
    var login: [UInt8] = []
    while case let part = try read(pipe), !part.isEmpty {
      login += part
      guard let mark = login.firstRange(of: Array(SSHCommand.startMark.utf8)),
        let end = login[mark.upperBound...].firstIndex(of: UInt8(ascii: "\n"))
      else { continue }
      try FileDescriptor.standardOutput.writeAll(login[(end + 1)...])
      while case let part = try read(pipe), !part.isEmpty {
        try FileDescriptor.standardOutput.writeAll(part)
      }
      return
    }
    try FileDescriptor.standardError.writeAll(login)
  }

  private static func read(_ pipe: FileDescriptor) throws -> [UInt8] {
    try [UInt8](unsafeUninitializedCapacity: 1 << 16) { buffer, count in
      count = try pipe.read(into: UnsafeMutableRawBufferPointer(buffer))
    }
  }
}
