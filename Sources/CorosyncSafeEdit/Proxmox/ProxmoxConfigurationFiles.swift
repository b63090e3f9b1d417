import CorosyncReport

/// The `*.cfg` files in `/etc/pve`, whatever part of Proxmox VE they belong to.
struct ProxmoxConfigurationFiles {
  /// The names of the properties that restrict something to nodes.
  private static let nodeProperties = ["node", "nodes"]

  private let files: WorkloadFileReader

  init(in files: WorkloadFileReader) { self.files = files }

  /// The paths of the files, apart from those in a directory `priv`, which have secrets.
  var paths: [String] { paths(in: "/etc/pve") }

  private func paths(in directory: String) -> [String] {
    files.names(in: directory).flatMap { name -> [String] in
      let path = "\(directory)/\(name)"
      if name.hasSuffix(".cfg") { return [path] }
      // Every guest has files with an extension, and to ask pmxcfs about each would take long.
      let mayBeSearched = name != "priv" && !name.contains(".")
      return mayBeSearched && files.isDirectory(path) ? paths(in: path) : []
    }
  }

  /// Returns the elements of the `node` and `nodes` properties in a file.
  ///
  /// A property has a line of its own, as in `nodes a,b`, or is an option, as in `map node=a,path=/`.
  func nodes(in path: String) -> [Substring] {
    let lists = files.lines(of: path).flatMap { line -> [String] in
      let words = line.prefix { $0 != "#" }.split(maxSplits: 1, whereSeparator: \.isWhitespace)
      guard words.count == 2 else { return [] }
      let name = String(words[0].prefix { $0 != ":" })
      let value = words[1].trimming(\.isWhitespace)
      if Self.nodeProperties.contains(name) { return [String(value)] }
      let options = ProxmoxPropertyString(value)
      return Self.nodeProperties.compactMap { options[$0] }
    }
    return lists.flatMap { list in list.split { ",; ".contains($0) } }
  }
}
