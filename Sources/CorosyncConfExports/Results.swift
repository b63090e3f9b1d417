import CCorosyncConf
import CorosyncConf

/// Runs the work of a call, and returns its status; a failure also becomes a new error in `place`.
func reporting(to place: UnsafeMutablePointer<OpaquePointer?>?, _ work: () throws -> Void)
  -> corosync_conf_status
{
  place?.pointee = nil
  do {
    try work()
    return COROSYNC_CONF_OK
  } catch {
    let failure = error as? Failure ?? Failure(status: COROSYNC_CONF_REFUSED, message: "\(error)")
    place?.pointee = ReportedError(failure).retainedHandle()
    return failure.status
  }
}

/// Runs the work of a call whose result is a text, and gives the caller a copy of that.
func returningText(
  in place: UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>?,
  length: UnsafeMutablePointer<Int>? = nil, _ error: UnsafeMutablePointer<OpaquePointer?>?,
  _ work: () throws -> [UInt8]
) -> corosync_conf_status {
  length?.pointee = 0
  return reporting(to: error) {
    let result = try Argument.result(place, "result")
    let bytes = try work()
    result.pointee = allocatedText(bytes)
    length?.pointee = bytes.count
  }
}

/// A `corosync_conf_error`, which owns its texts.
final class ReportedError: HandleObject {
  let message: UnsafeMutablePointer<CChar>
  let findings: UnsafeMutablePointer<CChar>
  let errno: CInt

  fileprivate init(_ failure: Failure) {
    errno = failure.errno
    message = allocatedText(Array(printable(failure.message, asOneLine: true).utf8))
    // The message must reach the caller even if the findings can't.
    let json = try? CommandJSON.findings(failure.findings)
    findings = allocatedText(json ?? Array("[]".utf8))
  }

  deinit {
    message.deallocate()
    findings.deallocate()
  }
}

/// Returns a copy of the bytes with a NUL after them; the caller deallocates it.
private func allocatedText(_ bytes: [UInt8]) -> UnsafeMutablePointer<CChar> {
  let text = UnsafeMutablePointer<CChar>.allocate(capacity: bytes.count + 1)
  UnsafeMutableRawBufferPointer(start: text, count: bytes.count).copyBytes(from: bytes)
  text[bytes.count] = 0
  return text
}
