/// The stored properties and the cases of types, which `Mirror` shows only for values at hand.
///
/// This reads the metadata that the compiler emits; see TypeMetadata.rst in Swift's documentation.
enum TypeLayout {
  private enum Kind: Int {
    case structure = 0x200
    case enumeration = 0x201
    case tuple = 0x301
  }

  /// Returns a line for each of our own types that these contain, sorted by name.
  static func lines(reachableFrom roots: [Any.Type]) -> [String] {
    var lines: Set<String> = []
    var seen: Set<ObjectIdentifier> = []
    var pending = roots
    while let type = pending.popLast() {
      guard seen.insert(ObjectIdentifier(type)).inserted else { continue }
      if let container = type as? any Container.Type {
        pending += container.elements
      } else if kind(of: type) == .tuple {
        pending += elements(ofTuple: type)
      } else if String(reflecting: type).hasPrefix("Corosync") {
        let fields = fields(of: type)
        let texts = fields.map { field in
          field.type.map { "\(field.name) \(name(of: $0))" } ?? field.name
        }
        if !texts.isEmpty { lines.insert("\(name(of: type)): \(texts.joined(separator: "; "))") }
        pending += fields.compactMap(\.type)
      }
    }
    return lines.sorted()
  }

  /// Returns the name of a type with those around it, but without modules and addresses.
  static func name(of type: Any.Type) -> String {
    String(reflecting: type).replacing(/\(unknown context at \$\w+\)\./, with: "")
      .replacing(/(?:Corosync[A-Z]\w+|Swift|FoundationEssentials)\./, with: "")
  }

  private static func words(of type: Any.Type) -> UnsafePointer<Int> {
    unsafeBitCast(type, to: UnsafePointer<Int>.self)
  }

  private static func kind(of type: Any.Type) -> Kind? { Kind(rawValue: words(of: type)[0]) }

  private static func elements(ofTuple type: Any.Type) -> [Any.Type] {
    // The count and the labels come first, and then a type and an offset for each element.
    let words = words(of: type)
    return (0..<words[1]).map { unsafeBitCast(words[3 + 2 * $0], to: Any.Type.self) }
  }

  /// The type is nil for a case without a value.
  private static func fields(of type: Any.Type) -> [(name: String, type: Any.Type?)] {
    guard kind(of: type) == .structure || kind(of: type) == .enumeration,
      let descriptor = UnsafeRawPointer(bitPattern: words(of: type)[1]),
      let table = (descriptor + 16).target
    else { return [] }
    let count = Int(table.load(fromByteOffset: 12, as: UInt32.self))
    return (0..<count).compactMap { index in
      let record = table + 16 + 12 * index
      guard let name = (record + 8).target?.assumingMemoryBound(to: CChar.self) else { return nil }
      let fieldType = (record + 4).target.flatMap { mangled in
        _getTypeByMangledNameInContext(
          mangled.assumingMemoryBound(to: UInt8.self), mangled.lengthOfMangledName,
          genericContext: descriptor, genericArguments: words(of: type) + 2)
      }
      return (String(cString: name), fieldType)
    }
  }
}

extension UnsafeRawPointer {
  /// The address to which the relative pointer at this address leads; nil for a null pointer.
  fileprivate var target: UnsafeRawPointer? {
    let offset = Int(load(as: Int32.self))
    return offset == 0 ? nil : self + offset
  }

  /// A byte below 0x18 begins a reference of four more bytes, which may be zero.
  fileprivate var lengthOfMangledName: UInt {
    var length = 0
    while case let byte = load(fromByteOffset: length, as: UInt8.self), byte != 0 {
      length += byte < 0x18 ? 5 : 1
    }
    return UInt(length)
  }
}

private protocol Container {
  static var elements: [Any.Type] { get }
}

extension Optional: Container { fileprivate static var elements: [Any.Type] { [Wrapped.self] } }
extension Array: Container { fileprivate static var elements: [Any.Type] { [Element.self] } }
extension Set: Container { fileprivate static var elements: [Any.Type] { [Element.self] } }
extension Dictionary: Container {
  fileprivate static var elements: [Any.Type] { [Key.self, Value.self] }
}
