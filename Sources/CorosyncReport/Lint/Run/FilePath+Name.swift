import CorosyncConf
import Glibc
package import SystemPackage

/// Reports name files by strings, but the name of a file need not be UTF-8.
extension FilePath {
  /// The path as text; a component that is not UTF-8 has escapes, as in `m\xfcnchen`.
  var name: String {
    if let text = String(validating: self) { return text }
    let names = components.map { component in
      String(validating: component) ?? Self.escaping(component)
    }
    return (root?.string ?? "") + names.joined(separator: "/")
  }

  /// Creates the path that has a ``name``.
  package init(name: String) {
    let path = FilePath(name)
    let mayHaveEscapes = name.utf8.contains(UInt8(ascii: "\\"))
    self = mayHaveEscapes ? FilePath(root: path.root, path.components.map(Self.unescaping)) : path
  }

  /// Creates a path from its bytes, as git prints them.
  init(bytes: some Sequence<UInt8>) {
    self.init(platformString: bytes.map { CChar(truncatingIfNeeded: $0) } + [0])
  }

  /// The bytes of the path.
  var bytes: [UInt8] {
    withPlatformString { Array(UnsafeRawBufferPointer(start: $0, count: strlen($0))) }
  }

  private static func escaping(_ component: Component) -> String {
    let bytes = FilePath(root: nil, components: component).bytes
    return bytes.map { $0 < 0x80 ? String(Unicode.Scalar($0)) : "\\x\(hexadecimal($0))" }.joined()
  }

  private static func unescaping(_ component: Component) -> Component {
    var bytes: [CChar] = []
    var rest = component.string[...]
    while !rest.isEmpty {
      if rest.hasPrefix("\\x"), let byte = UInt8(rest.dropFirst(2).prefix(2), radix: 16),
        byte >= 0x80
      {
        bytes.append(CChar(truncatingIfNeeded: byte))
        rest = rest.dropFirst(4)
      } else {
        bytes += rest.removeFirst().utf8.map { CChar(truncatingIfNeeded: $0) }
      }
    }
    // Only a name that is not UTF-8 was escaped; in any other, a backslash stands for itself.
    guard let decoded = Component(platformString: bytes + [0]), String(validating: decoded) == nil
    else { return component }
    return decoded
  }
}
