import CorosyncConf
import Glibc
import SystemPackage

/// The path in double quotes, escaped for a terminal.
func quoted(_ path: FilePath) -> String {
  quoted(path.bytes)
}

/// The text in double quotes, escaped for a terminal.
func quoted(_ text: String) -> String {
  quoted(Array(text.utf8))
}

private func quoted(_ bytes: [UInt8]) -> String {
  "\"\(escaped(bytes).replacing("\"", with: "\\\""))\""
}

extension FilePath {
  var bytes: [UInt8] { withPlatformString(bytesUpToNUL) }

  /// Makes a path from its bytes; nil if there is a NUL among them.
  init?(bytes: some Sequence<UInt8>) {
    var characters = bytes.map { CChar(truncatingIfNeeded: $0) }
    guard !characters.contains(0) else { return nil }
    characters.append(0)
    self.init(platformString: characters)
  }

  func sibling(_ name: FilePath.Component) -> FilePath {
    removingLastComponent().appending(name)
  }
}

extension FilePath.Component {
  var bytes: [UInt8] { withPlatformString(bytesUpToNUL) }
}

private func bytesUpToNUL(_ start: UnsafePointer<CChar>) -> [UInt8] {
  Array(UnsafeRawBufferPointer(start: start, count: strlen(start)))
}
