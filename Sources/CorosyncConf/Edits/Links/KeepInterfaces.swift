/// Gives every link a section `interface` again if a change left some links without one.
///
/// Proxmox VE lets no further node join if some links have a section and others have none. Source:
/// PVE::Corosync `verify_conf`.
package struct KeepInterfaces: EditOperation {
  private let hadSectionsForAllOrNone: Bool

  /// Creates the repair for a change of `old`.
  ///
  /// - Parameter old: The file before the change. If some of its links already had no section, the
  ///   repair does nothing.
  package init(asIn old: Configuration) {
    hadSectionsForAllOrNone = InterfaceSectionIndex(old).linksWithoutSection.isEmpty
  }

  package func edits(in index: DocumentIndex) throws(EditError) -> [SourceEdit] {
    guard hadSectionsForAllOrNone, index.document.isWellFormed else { return [] }
    let links = InterfaceSectionIndex(index.configuration)
    var edits: [SourceEdit] = []
    for link in links.linksWithoutSection {
      edits += try links.edits(giving: LinkSettings(), to: link)
    }
    return edits
  }
}

extension Document {
  /// True if the sections are in alphabetical order with `totem` at the end, as Proxmox VE writes
  /// them.
  package var isInOrderOfProxmox: Bool {
    let names = sections.dropFirst().filter { $0.depth == 1 }.map { text($0.name) }
    return names.last == "totem" && names.contains("nodelist") && names == names.sorted()
  }

  /// True if Proxmox VE may read the file, so that changes need ``KeepInterfaces``.
  package var mayBeForProxmox: Bool { profile == .proxmox || isInOrderOfProxmox }
}
