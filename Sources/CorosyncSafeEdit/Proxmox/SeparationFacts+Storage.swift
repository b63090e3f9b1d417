import CorosyncConf

/// What is said about a storage that the node shares with the cluster.
extension SeparationFacts.Storage {
  private var title: String { "\(escaped(id)) (\(escaped(type)))" }

  private var risk: String {
    switch content ?? .disks {
    case .disks: "storage locks don't work between clusters, so both can overwrite a disk"
    case .backups: "guests with the same id on both sides prune each other's backups"
    case .files: "each side can replace or delete ISO images and templates that the other uses"
    }
  }

  /// The place that keeps the node's backups apart from those of the cluster.
  private var ownPlace: String { type == "pbs" ? "its own namespace" : "its own directory" }

  func objection(leaving others: [String], isWritable: Bool) -> Objection {
    let storage =
      if ProxmoxStorage.isKnown(type: type) {
        "the shared storage \(title)"
      } else {
        "the storage \(title), which may be shared, because its type is unknown"
      }
    var objection = Objection(
      forcedBy: SeparationCheck.sharedStorage, "storage.cfg gives it \(storage)",
      advice: isWritable ? advice(leaving: others) : adviceIfReadOnly)
    objection.risk = risk
    return objection
  }

  private func advice(leaving others: [String]) -> String {
    let staying = others.filter { nodes.isEmpty || nodes.contains($0) }
    let change = ProxmoxStorageCommand.restrict(id, to: staying)
    return switch content ?? .disks {
    case .disks: "once none of its guests has a volume there, run: \(command: change)"
    case .backups:
      "the node can add it again later, with \(ownPlace); first run: \(command: change)"
    case .files: "unless both sides should keep it, first run: \(command: change)"
    }
  }

  private var adviceIfReadOnly: String {
    switch content ?? .disks {
    case .disks:
      "make sure that no other machine uses that storage, or revoke this machine's access on the "
        + "storage server"
    case .backups: "override this, and give the node \(ownPlace) there before its next backup"
    case .files: "override this; the storage can be disabled once the node stands alone"
    }
  }

  /// Returns the warning for a node that was separated in spite of the storage.
  func warning(on node: String) -> Objection {
    let disable = "run on \(escaped(node)): \(ProxmoxStorageCommand.disable(id))"
    let advice =
      switch content ?? .disks {
      case .disks: "once none of its guests has a volume there, \(disable)"
      case .backups: "give it \(ownPlace) there, or \(disable)"
      case .files: "unless both sides should keep it, \(disable)"
      }
    return Objection(
      node: node, message: "it still shares the storage \(title): \(risk)", advice: advice)
  }
}
