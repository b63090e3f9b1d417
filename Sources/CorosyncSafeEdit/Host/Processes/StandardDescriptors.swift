import Glibc

/// The standard input, output and error of this process.
package enum StandardDescriptors {
  /// Opens `/dev/null` for each standard descriptor that is closed, so that no later file gets its
  /// number.
  ///
  /// Otherwise a printed line could end up in the journal, or in the connection to a node. Using
  /// these descriptors still fails, because the input is opened only for writing, and the outputs
  /// only for reading.
  package static func reserve() {
    for number in [STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO]
    where fcntl(number, F_GETFD) == -1 {
      _ = open("/dev/null", number == STDIN_FILENO ? O_WRONLY : O_RDONLY)
    }
  }
}
