enum KeyNewerThanReleaseRule: Rule {
  static let ids: [RuleID] = ["key-newer-than-release"]
  static let explanation = RuleExplanation(
    finds: "A key that is newer than the corosync version that the file is checked for.",
    why: "The older corosync stores the key as a string and never reads it.",
    example: ExampleBuilder.totem("ip_dscp: ef"),
    fix: "Remove the key, or upgrade corosync.",
    source: "corosync.conf(5) of the releases")

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard subject.marks.contains(.recent) || subject.release < RulePrefilterFlags.oldRelease else {
      return []
    }
    return subject.keys.compactMap { key in
      guard let known = key.ownEntry,
        let since = known.since.last, since > subject.release, !key.path.hasPrefix("quorum.device.")
      else { return nil }
      // Some keys of corosync 2 were missing only in the first versions of corosync 3.
      if subject.release.isBeforeKnet, known.since.contains(where: { $0 <= subject.release }) {
        return nil
      }
      return finding(
        at: key.nameRange,
        "key \"\(redacted(key.name))\" requires corosync \(since) or later, but the file is "
          + "checked for \(subject.release)")
    }
  }
}
