/// An error code of corosync's client libraries.
///
/// The raw value is the number (`cs_error_t` in corosync/corotypes.h). A newer daemon can return a
/// number that has no name here. 0 is never used; success is 1.
public struct CorosyncErrorCode: RawRepresentable, Hashable, Sendable, CustomStringConvertible {
  /// The number that the library returned.
  public let rawValue: UInt32

  /// Creates a code from any number.
  public init(rawValue: UInt32) {
    self.rawValue = rawValue
  }

  /// `CS_OK`, success.
  public static let ok = CorosyncErrorCode(rawValue: 1)
  /// `CS_ERR_LIBRARY`: no connection to the daemon, or it was lost.
  public static let library = CorosyncErrorCode(rawValue: 2)
  /// `CS_ERR_TIMEOUT`.
  public static let timeout = CorosyncErrorCode(rawValue: 5)
  /// `CS_ERR_TRY_AGAIN`: the daemon starts, synchronises, or its queue is full.
  public static let tryAgain = CorosyncErrorCode(rawValue: 6)
  /// `CS_ERR_INVALID_PARAM`; for a reload: the daemon refused the configuration.
  public static let invalidParameter = CorosyncErrorCode(rawValue: 7)
  /// `CS_ERR_NO_MEMORY`.
  static let noMemory = CorosyncErrorCode(rawValue: 8)
  /// `CS_ERR_ACCESS`: no permission, or a read-only key.
  public static let access = CorosyncErrorCode(rawValue: 11)
  /// `CS_ERR_NOT_EXIST`.
  public static let notExist = CorosyncErrorCode(rawValue: 12)
  /// `CS_ERR_NO_SPACE`.
  static let noSpace = CorosyncErrorCode(rawValue: 15)
  /// `CS_ERR_INTERRUPT`.
  public static let interrupt = CorosyncErrorCode(rawValue: 16)
  /// `CS_ERR_NO_RESOURCES`.
  public static let noResources = CorosyncErrorCode(rawValue: 18)
  /// `CS_ERR_NOT_SUPPORTED`.
  public static let notSupported = CorosyncErrorCode(rawValue: 19)
  /// `CS_ERR_FAILED_OPERATION`; for a node status: no such node.
  public static let failedOperation = CorosyncErrorCode(rawValue: 21)
  /// `CS_ERR_NO_SECTIONS`: the end of an iteration.
  public static let noSections = CorosyncErrorCode(rawValue: 27)

  /// All codes that are named in corosync/corotypes.h, in ascending order.
  public static var known: [CorosyncErrorCode] {
    rows.keys.sorted().map { CorosyncErrorCode(rawValue: $0) }
  }

  /// The name in corosync/corotypes.h, such as `CS_ERR_ACCESS`.
  ///
  /// An unknown code is named `CS_ERR_` and its number.
  public var name: String { Self.rows[rawValue]?.name ?? "CS_ERR_\(rawValue)" }

  /// The meaning of the code, with its name and number.
  public var description: String {
    "\(Self.rows[rawValue]?.words ?? "unknown error") (\(name), \(rawValue))"
  }

  private static let rows: [UInt32: (name: String, words: String)] = [
    1: ("CS_OK", "success"),
    2: ("CS_ERR_LIBRARY", "no connection to the daemon"),
    3: ("CS_ERR_VERSION", "wrong version"),
    4: ("CS_ERR_INIT", "initialization failed"),
    5: ("CS_ERR_TIMEOUT", "timed out"),
    6: ("CS_ERR_TRY_AGAIN", "the daemon is starting or busy, try again"),
    7: ("CS_ERR_INVALID_PARAM", "invalid argument"),
    8: ("CS_ERR_NO_MEMORY", "out of memory"),
    9: ("CS_ERR_BAD_HANDLE", "the connection is closed"),
    10: ("CS_ERR_BUSY", "busy"),
    11: ("CS_ERR_ACCESS", "permission denied"),
    12: ("CS_ERR_NOT_EXIST", "does not exist"),
    13: ("CS_ERR_NAME_TOO_LONG", "the name is too long, too short or has an invalid character"),
    14: ("CS_ERR_EXIST", "already exists"),
    15: ("CS_ERR_NO_SPACE", "no space left"),
    16: ("CS_ERR_INTERRUPT", "interrupted by a signal"),
    17: ("CS_ERR_NAME_NOT_FOUND", "name not found"),
    18: ("CS_ERR_NO_RESOURCES", "out of file descriptors or other resources"),
    19: ("CS_ERR_NOT_SUPPORTED", "not supported"),
    20: ("CS_ERR_BAD_OPERATION", "invalid operation"),
    21: ("CS_ERR_FAILED_OPERATION", "the operation failed"),
    22: ("CS_ERR_MESSAGE_ERROR", "malformed message"),
    23: ("CS_ERR_QUEUE_FULL", "the queue is full"),
    24: ("CS_ERR_QUEUE_NOT_AVAILABLE", "no queue available"),
    25: ("CS_ERR_BAD_FLAGS", "invalid flags"),
    26: ("CS_ERR_TOO_BIG", "too big"),
    27: ("CS_ERR_NO_SECTIONS", "no further entries"),
    28: ("CS_ERR_CONTEXT_NOT_FOUND", "context not found"),
    30: ("CS_ERR_TOO_MANY_GROUPS", "too many groups"),
    100: ("CS_ERR_SECURITY", "security error"),
  ]
}
