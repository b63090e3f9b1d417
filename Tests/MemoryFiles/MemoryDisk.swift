package import CorosyncStore
package import SystemPackage

/// The files of the in-memory file system and who has which open.
package struct MemoryDisk {
  package struct Open {
    package var inode: UInt64
    package var offset = 0
    package var isWritable: Bool
    package var lock: Lock?
  }

  package enum Lock {
    case shared
    case exclusive
  }

  package var nodes: [UInt64: MemoryNode] = [
    1: MemoryNode(.directory([:]), permissions: 0o755, modified: 0)
  ]
  package var open: [CInt: Open] = [:]
  package var time: Int64 = 0
  private var lastNumber: UInt64 = 1

  package mutating func nextNumber() -> UInt64 {
    lastNumber += 1
    return lastNumber
  }

  /// Where a path leads: its directory's inode, its last name, and its own inode if it exists.
  package struct Place {
    package var directory: UInt64
    package var name: String
    package var inode: UInt64?
  }

  /// Follows symbolic links in directories, but not in the last component.
  package func place(of path: FilePath) throws(Errno) -> Place {
    var names = Self.names(in: path)
    guard let last = names.popLast() else {
      return Place(directory: 1, name: "", inode: 1)
    }
    var directory: UInt64 = 1
    var content = nodes[directory]?.content
    for name in names {
      guard case .directory(let children) = content else { throw .notDirectory }
      guard let child = children[name] else { throw .noSuchFileOrDirectory }
      (directory, content) = (child, nodes[child]?.content)
      if case .link(let target) = content {
        directory = try inode(of: target)
        content = nodes[directory]?.content
      }
    }
    guard case .directory(let children) = content else { throw .notDirectory }
    return Place(directory: directory, name: last, inode: children[last])
  }

  /// The components of a path; `FilePath.components` would take most of the time of the tests.
  private static func names(in path: FilePath) -> [String] {
    path.withPlatformString { text in
      let bytes = UnsafeRawBufferPointer(start: text, count: path.length)
      var names: [String] = []
      names.reserveCapacity(8)
      var start = 0
      for end in 0...bytes.count where end == bytes.count || bytes[end] == UInt8(ascii: "/") {
        if end > start { names.append(String(decoding: bytes[start..<end], as: UTF8.self)) }
        start = end + 1
      }
      return names
    }
  }

  package func inode(of path: FilePath) throws(Errno) -> UInt64 {
    guard let inode = try place(of: path).inode else { throw .noSuchFileOrDirectory }
    return inode
  }

  package mutating func setName(_ name: String, in directory: UInt64, to inode: UInt64?) {
    guard var names = nodes[directory]?.names else { return }
    names[name] = inode
    nodes[directory]?.content = .directory(names)
  }

  package mutating func touch(_ inode: UInt64) {
    time += 1
    nodes[inode]?.modified = time
  }

  package func linkCount(of inode: UInt64) -> UInt64 {
    nodes.values.reduce(0) { count, node in
      count + UInt64(node.names?.values.count { $0 == inode } ?? 0)
    }
  }

  package func status(of inode: UInt64) throws(Errno) -> FileStatus {
    guard let node = nodes[inode] else { throw .badFileDescriptor }
    return FileStatus(
      kind: node.kind, inode: inode, device: 1, size: Int64(node.bytes.count),
      modified: .seconds(node.modified), permissions: node.permissions,
      user: node.user, group: node.group, linkCount: linkCount(of: inode))
  }

  /// Simulates a power failure: content that was not synchronized is lost.
  ///
  /// - Parameter keepingNames: True if the names in directories reached the disk anyway,
  ///   with files that were not synchronized empty or as they were synchronized last.
  package mutating func losePower(keepingNames: Bool) {
    open = [:]
    for inode in nodes.keys {
      guard let node = nodes[inode] else { continue }
      if case .directory = node.content, keepingNames { continue }
      nodes[inode]?.content = node.durable
    }
  }
}

/// A file or directory of the in-memory file system, with what a power failure would leave of it.
package struct MemoryNode {
  package enum Content {
    case file([UInt8])
    case directory([String: UInt64])
    case link(FilePath)
  }

  package var content: Content
  package var durable: Content
  package var permissions: UInt32
  package var user: UInt32 = 0
  package var group: UInt32 = 0
  package var attributes: [ExtendedAttribute: [UInt8]] = [:]
  package var modified: Int64

  package init(_ content: Content, permissions: UInt32, modified: Int64) {
    self.content = content
    self.permissions = permissions
    self.modified = modified
    switch content {
    case .file: durable = .file([])
    case .directory: durable = .directory([:])
    case .link: durable = content
    }
  }

  package var bytes: [UInt8] {
    if case .file(let bytes) = content { bytes } else { [] }
  }

  package var names: [String: UInt64]? {
    if case .directory(let names) = content { names } else { nil }
  }

  package var kind: FileKind {
    switch content {
    case .file: .regular
    case .directory: .directory
    case .link: .symbolicLink
    }
  }
}
