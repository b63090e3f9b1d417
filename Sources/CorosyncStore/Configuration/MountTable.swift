import SystemPackage

/// The mounted file systems that a process sees (proc(5), `mountinfo`).
struct MountTable {
  struct Mount: Hashable {
    var point: FilePath

    /// The type of the file system, such as `ext4` or `fuse`.
    var type: String
  }

  /// The mounts in the order of the table; a later one hides an earlier one at the same point.
  var mounts: [Mount]

  /// Parses the content of a table; lines in another format are ignored.
  init(_ bytes: [UInt8]) {
    mounts = bytes.split(separator: UInt8(ascii: "\n")).compactMap(Self.mount)
  }

  /// The mount that contains `path`, which must be absolute and without symbolic links.
  func mount(holding path: FilePath) -> Mount? {
    let path = path.bytes
    var best: (mount: Mount, length: Int)?
    for mount in mounts {
      let point = mount.point.bytes
      guard path.starts(with: point), point.count >= best?.length ?? 0 else { continue }
      let next = path.dropFirst(point.count).first
      // Whole names are compared, because /etc/pve does not contain /etc/pvefoo.
      if point.count == 1 || next == nil || next == UInt8(ascii: "/") {
        best = (mount, point.count)
      }
    }
    return best?.mount
  }

  private static func mount(_ line: ArraySlice<UInt8>) -> Mount? {
    let fields = line.split(separator: UInt8(ascii: " "))
    // There can be optional fields between the sixth one and a single hyphen.
    guard fields.count > 6,
      let hyphen = fields[6...].firstIndex(where: { $0.elementsEqual("-".utf8) }),
      hyphen + 1 < fields.endIndex, let point = FilePath(bytes: unescaped(fields[4]))
    else { return nil }
    return Mount(point: point, type: String(decoding: fields[hyphen + 1], as: UTF8.self))
  }

  /// Decodes a field, in which some bytes are written as octal escapes such as `\040`.
  private static func unescaped(_ field: ArraySlice<UInt8>) -> [UInt8] {
    var bytes: [UInt8] = []
    var rest = field
    while let byte = rest.popFirst() {
      let digits = rest.prefix(3)
      if byte == UInt8(ascii: "\\"), digits.count == 3,
        digits.allSatisfy({ (0x30...0x37).contains($0) })
      {
        bytes.append(digits.reduce(0) { $0 &* 8 &+ ($1 - 0x30) })
        rest = rest.dropFirst(3)
      } else {
        bytes.append(byte)
      }
    }
    return bytes
  }
}
