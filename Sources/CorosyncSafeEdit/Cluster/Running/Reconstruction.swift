import CorosyncConf

/// The limits of a running file that was rebuilt from a damaged map, because no copy of it is left.
struct Reconstruction: Sendable {
  /// The highest number of recovered keys that are listed.
  private static let listLimit = 12

  /// The deleted keys whose values the daemon still shows, such as `totem.token: 5000`.
  let recovered: [String]

  /// See ``KeyRecovery/changingPingTimers``.
  let changingPingTimers: [String]

  /// The settings that only the user can supply.
  ///
  /// With any, the file is never written or loaded.
  let missing: [MissingSetting]

  /// The file without the keys that stand in for the ``missing`` settings, for the user to complete.
  let draft: Configuration

  var isComplete: Bool { missing.isEmpty }

  var lacksCipher: Bool { missing.contains(.cipher) || missing.contains(.encryption) }

  /// What the user must know before the file is used, one clause each.
  var warnings: [String] {
    var warnings = [
      "no copy of the running configuration is left, so it was rebuilt from corosync's memory",
      "corosync does not show every setting: if the rejected edit removed a key such as logfile, "
        + "cluster_name, crypto_model, key or keyfile, or a crypto_cipher beside secauth, the rebuilt "
        + "file lacks it too",
    ]
    if !recovered.isEmpty {
      warnings.append(
        "the rejected edit removed keys that corosync still uses; the rebuilt file has "
          + Self.shortened(recovered))
    }
    if !changingPingTimers.isEmpty {
      warnings.append("the rebuilt file changes \(Self.shortened(changingPingTimers))")
    }
    return warnings
  }

  /// The reason why the file can't be used, as one clause.
  var problem: String {
    "no copy of the running configuration is left, and corosync does not reveal \(missingText)"
  }

  var missingText: String { list(missing.map(\.description), "or") }

  /// The command that opens the ``draft``.
  static let completion: ShellCommand = "corosync-edit edit"

  var objection: Objection {
    Objection(
      id: Preflight.Check.version.rawValue, message: problem,
      advice: "add what is missing to the rebuilt file: \(here: Self.completion)")
  }

  /// Returns the rebuilt file with the missing settings of a file that the user has written; nil if
  /// that file lacks some of them too.
  func completing(_ rebuilt: Configuration, by wanted: Configuration) -> Configuration? {
    guard missing.allSatisfy({ $0.isDecided(by: wanted) }) else { return nil }
    var file = rebuilt
    for setting in missing {
      guard let supplied = try? setting.supplied(to: file, by: wanted) else { return nil }
      file = supplied
    }
    // If the user has changed nothing else, the user's layout and comments are kept.
    if file.changes(to: wanted).isEmpty { file = wanted }
    guard let completed = file.withVersion(rebuilt.version), completed.isUsable else { return nil }
    return completed
  }

  private static func shortened(_ items: [String]) -> String {
    let rest = items.count - listLimit
    return list(items.prefix(listLimit) + (rest > 0 ? ["\(rest) more"] : []))
  }
}
