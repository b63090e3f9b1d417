/// A value with options in a file of Proxmox VE, such as `local:vm-100-disk-0,size=8G`.
struct ProxmoxPropertyString {
  /// The options in their order; the main one may be written without its name.
  private let options: [(name: String?, value: String)]

  init(_ text: Substring) {
    options = text.split(separator: ",").compactMap { option in
      let parts = option.split(separator: "=", maxSplits: 1).map(String.init)
      return parts.last.map { (parts.dropLast().first, $0) }
    }
  }

  var allValues: [String] { options.map(\.value) }

  subscript(name: String) -> String? { options.last { $0.name == name }?.value }

  /// Returns the values that have no name, or one of those that the main option may have.
  func mainValues(named names: Set<String>) -> [String] {
    options.filter { $0.name.map(names.contains) ?? true }.map(\.value)
  }
}
