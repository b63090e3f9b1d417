/// The keys of a section that has a number or name in the map, such as `totem.interface.0.`.
struct CmapKeysWithPrefix {
  let entries: ArraySlice<Projection.Entry>
  private let length: Int

  /// Finds the keys that start with `prefix`, which ends with a dot.
  init(_ projection: Projection, prefix: String) {
    entries = projection.entries(prefix: prefix)
    length = prefix.utf8.count
  }

  /// The entry of the key with this name behind the prefix.
  subscript(name: StaticString) -> Projection.Entry? {
    entries.first { entry in
      let key = entry.key.description.utf8
      return key.count == length + name.utf8CodeUnitCount && key.span.has(name, at: length)
    }
  }
}
