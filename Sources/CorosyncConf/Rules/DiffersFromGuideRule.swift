enum DiffersFromGuideRule: Rule {
  static let ids: [RuleID] = ["differs-from-guide"]
  static let repair = RuleRepair.changesMap
  static let explanation = RuleExplanation(
    finds: "With --for azure, aws, gcp or sap, a value that differs from the guide for this "
      + "platform: the token, even if it is the default, or another timer in the file.",
    why: "Cloud providers pause a VM for seconds during live migration or maintenance. With a "
      + "lower token timeout, the other nodes declare it dead and fence it.",
    example: ExampleBuilder.totem("token: 5000"),
    fix: "Use the value that the message names.",
    source: Profile.allCases.compactMap { $0.guide?.source }.joined(separator: "; "))

  static func check(_ subject: RuleSubject) -> [Diagnostic] {
    guard let guide = subject.options.profile?.guide else { return [] }
    let others = guide.others.compactMap { name, value -> Diagnostic? in
      subject.number("totem.\(name)").flatMap {
        $0.value == value ? nil : finding(name, "\($0.value)", at: $0.range, value, guide, subject)
      }
    }
    return [token(guide, subject)].compactMap(\.self) + others
  }

  /// Returns the finding about `token`; if the file has none, corosync's default is checked.
  private static func token(_ guide: PlatformGuide, _ subject: RuleSubject) -> Diagnostic? {
    let wanted = guide.token.upperBound
    if let token = subject.number("totem.token") {
      if guide.token.contains(UInt32(clamping: token.value)) { return nil }
      return finding("token", "\(token.value)", at: token.range, wanted, guide, subject)
    }
    guard !subject.hasValue(at: "totem.token"),
      case .literal(let value) = Catalogue.key("token", inSection: "totem")?
        .defaultValue(in: subject.document.release)
    else { return nil }
    return finding(
      "token", "\(value) by default", at: subject.place(ofSection: "totem"), wanted, guide,
      subject)
  }

  private static func finding(
    _ name: String, _ value: String, at range: Range<Int>, _ wanted: UInt32, _ guide: PlatformGuide,
    _ subject: RuleSubject
  ) -> Diagnostic {
    finding(
      at: range, "\(name) is \(value), but \(guide.name) specifies \(wanted)",
      fixIts: subject.setting("totem.\(name)", to: "\(wanted)", "set it to \(wanted)"))
  }
}
