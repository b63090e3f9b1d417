import CorosyncConf
package import CorosyncStore
import SystemPackage

extension FileReader {
  /// Returns the bytes of a configuration; throws `Errno`, which is `EFBIG` beyond `FileSizeLimit`.
  package static func readConfiguration(_ path: String) throws -> [UInt8] {
    if PmxcfsProbe.hangs(at: FilePath(path)) { throw Errno.timedOut }
    let bytes = try read(path, limit: FileSizeLimit.bytes)
    if FileSizeLimit.isExceeded(by: bytes) { throw Errno.fileTooLarge }
    return bytes
  }
}
