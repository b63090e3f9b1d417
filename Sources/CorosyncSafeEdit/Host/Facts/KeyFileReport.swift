import CorosyncConf
import CorosyncStore
import Glibc

/// A key file, without the key itself.
package struct KeyFileReport: Codable, Sendable, Hashable {
  package let path: String

  /// The checksum of the file; nil if it can't be read.
  package let checksum: String?

  /// The size of the file in bytes; 0 if it can't be read.
  let size: Int
  let permissions: UInt32

  /// The reason why the file can't be read; nil if it can.
  let fault: String?
}

extension KeyFileReport {
  package init(_ path: String) {
    self.path = path
    var status = stat()
    let isThere = stat(path, &status) == 0
    permissions = isThere ? status.st_mode & 0o777 : 0
    do {
      let bytes = try FileReader.read(path)
      checksum = Checksum(bytes).text
      size = bytes.count
      fault = nil
    } catch {
      checksum = nil
      size = 0
      fault = "\(error)"
    }
  }

  /// The facts about the key file, in the form that the rules need.
  var facts: HostFacts.KeyFile {
    let content: HostFacts.KeyFile.Content =
      if let fault { .unreadable(fault) } else { .bytes(size) }
    return HostFacts.KeyFile(path: path, content: content, permissions: permissions)
  }

  /// Creates the report of a file; nil if nothing is at the path.
  init?(ifThere path: String) {
    guard access(path, F_OK) == 0 else { return nil }
    self.init(path)
  }
}
