package import CorosyncStore
package import SystemPackage

/// The files of the in-memory file system and who has which open.
package struct MemoryDisk {
  package struct Open {
    package var inode: Int
    package var offset = 0
    package var isWritable: Bool
    package var lock: Lock?
  }

  package enum Lock {
    case shared
    case exclusive
  }

  /// The files by their inodes; the root directory has the inode 1.
  package var nodes: [MemoryNode?] = [
    nil, MemoryNode(.directory([]), permissions: 0o755, modified: 0),
  ]
  package var open: [CInt: Open] = [:]
  package var time: Int64 = 0

  package mutating func nextNumber() -> Int {
    nodes.append(nil)
    return nodes.count - 1
  }

  /// Where a path leads: its directory's inode, its last name, and its own inode if it exists.
  package struct Place {
    package var directory: Int
    package var name: [UInt8]
    package var inode: Int?
  }

  /// Follows symbolic links in directories, but not in the last component.
  package func place(of path: FilePath) throws(Errno) -> Place {
    // `FilePath.components` would take most of the time of the simulation.
    var bytes: [UInt8] = []
    path.withPlatformString { bytes = Array(UnsafeRawBufferPointer(start: $0, count: path.length)) }
    var (directory, start) = (1, bytes.first == UInt8(ascii: "/") ? 1 : 0)
    guard start < bytes.count else { return Place(directory: 1, name: [], inode: 1) }
    while true {
      var end = start
      while end < bytes.count, bytes[end] != UInt8(ascii: "/") { end += 1 }
      guard case .directory(let names) = nodes[directory]?.content else { throw .notDirectory }
      let child = names.first { $0.has(bytes, start..<end) }?.inode
      if end == bytes.count {
        bytes.removeFirst(start)
        return Place(directory: directory, name: bytes, inode: child)
      }
      guard let child else { throw .noSuchFileOrDirectory }
      (directory, start) = (child, end + 1)
      if case .link(let target) = nodes[child]?.content { directory = try inode(of: target) }
    }
  }

  package func inode(of path: FilePath) throws(Errno) -> Int {
    guard let inode = try place(of: path).inode else { throw .noSuchFileOrDirectory }
    return inode
  }

  package mutating func setName(_ name: [UInt8], in directory: Int, to inode: Int?) {
    guard var names = nodes[directory]?.names else { return }
    if let old = names.firstIndex(where: { $0.bytes == name }) {
      nodes[names.remove(at: old).inode]?.linkCount -= 1
    }
    if let inode {
      names.append(MemoryNode.Name(bytes: name, inode: inode))
      nodes[inode]?.linkCount += 1
    }
    nodes[directory]?.content = .directory(names)
  }

  package mutating func touch(_ inode: Int) {
    time += 1
    nodes[inode]?.modified = time
  }

  package func status(of inode: Int) throws(Errno) -> FileStatus {
    guard let node = nodes[inode] else { throw .badFileDescriptor }
    return FileStatus(
      kind: node.kind, inode: UInt64(inode), device: 1, size: Int64(node.bytes.count),
      modified: .seconds(node.modified), permissions: node.permissions,
      user: node.user, group: node.group, linkCount: node.linkCount)
  }

  /// Simulates a power failure: content that was not synchronized is lost.
  ///
  /// - Parameter keepingNames: True if the names in directories reached the disk anyway,
  ///   with files that were not synchronized empty or as they were synchronized last.
  package mutating func losePower(keepingNames: Bool) {
    open = [:]
    for inode in nodes.indices {
      guard let node = nodes[inode] else { continue }
      nodes[inode]?.linkCount = 0
      if case .directory = node.content, keepingNames { continue }
      nodes[inode]?.content = node.durable
    }
    for name in nodes.flatMap({ $0?.names ?? [] }) { nodes[name.inode]?.linkCount += 1 }
  }
}

/// A file or directory of the in-memory file system, with what a power failure would leave of it.
package struct MemoryNode {
  package enum Content {
    case file([UInt8])
    case directory([Name])
    case link(FilePath)
  }

  /// A name in a directory.
  package struct Name {
    let bytes: [UInt8]
    let inode: Int

    var text: String { String(decoding: bytes, as: UTF8.self) }

    /// True if this is the name in a part of a path.
    fileprivate func has(_ path: [UInt8], _ part: Range<Int>) -> Bool {
      bytes.count == part.count && part.allSatisfy { path[$0] == bytes[$0 - part.lowerBound] }
    }
  }

  package var content: Content
  package var durable: Content
  package var permissions: UInt32
  package var user: UInt32 = 0
  package var group: UInt32 = 0
  package var attributes: [ExtendedAttribute: [UInt8]] = [:]
  package var modified: Int64
  fileprivate var linkCount: UInt64 = 0

  package init(_ content: Content, permissions: UInt32, modified: Int64) {
    self.content = content
    self.permissions = permissions
    self.modified = modified
    switch content {
    case .file: durable = .file([])
    case .directory: durable = .directory([])
    case .link: durable = content
    }
  }

  package var bytes: [UInt8] {
    if case .file(let bytes) = content { bytes } else { [] }
  }

  package var names: [Name]? {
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
