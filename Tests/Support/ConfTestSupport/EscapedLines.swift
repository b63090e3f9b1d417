import CorosyncConf

/// The bytes of a file as printable lines, for the message of a failed expectation.
func escapedLines(_ bytes: [UInt8]) -> String {
  bytes.split(separator: 0x0A, omittingEmptySubsequences: false).map { escaped($0) }
    .joined(separator: "\n")
}
