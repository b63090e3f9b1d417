import ArgumentParser
import CorosyncConf
import CorosyncSafeEdit

/// Reads the arguments of `quorum set`.
struct QuorumSetArgumentParser {
  private let members: QuorumMemberFinder

  init(_ configuration: Configuration) { members = QuorumMemberFinder(configuration) }

  /// Reads options of the form `KEY=VALUE`.
  func assignments(_ texts: [String]) throws -> [SetQuorum.Assignment] {
    var seen: Set<QuorumOption> = []
    return try texts.map { text in
      let assignment = try assignment(text)
      guard seen.insert(assignment.option).inserted else {
        throw ValidationError("\(assignment.option.rawValue) is given two values")
      }
      return assignment
    }
  }

  private func assignment(_ text: String) throws -> SetQuorum.Assignment {
    let (key, value) = try Self.split(text)
    guard let option = QuorumOption(rawValue: key) else {
      let known = QuorumOption.allCases.map(\.rawValue).joined(separator: ", ")
      throw ValidationError("\"\(key)\" is not a quorum option; the options are \(known)")
    }
    if value == "default" { return SetQuorum.Assignment(option, .byDefault) }
    return SetQuorum.Assignment(option, try self.value(value, of: option))
  }

  private func value(_ text: String, of option: QuorumOption) throws -> QuorumOptionValue {
    switch option {
    case .twoNode, .waitForAll, .autoTieBreaker, .lastManStanding:
      switch text {
      case "1", "on", "yes": return .on
      case "0", "off", "no": return .off
      default: throw ValidationError("\(option.rawValue) is 0 or 1, not \"\(text)\"")
      }
    case .lastManStandingWindow:
      guard let window = Milliseconds(argument: text), window.rawValue > 0 else {
        throw ValidationError(
          "\(option.rawValue) takes milliseconds or a time such as 10s, not \"\(text)\"")
      }
      return .number(window.rawValue)
    case .expectedVotes:
      guard let number = UInt32(text), number > 0 else {
        throw ValidationError("\(option.rawValue) takes a number above 0, not \"\(text)\"")
      }
      return .number(number)
    case .autoTieBreakerNode:
      if text == "lowest" { return .lowest }
      if text == "highest" { return .highest }
      return .nodes(try breakers(text))
    }
  }

  /// The nodes that decide ties, in the order of their priority.
  private func breakers(_ text: String) throws -> [NodeID] {
    let names = text.replacing(" ", with: ",").split(separator: ",")
    guard !names.isEmpty else {
      throw ValidationError("auto_tie_breaker_node is lowest, highest, or nodes, not \"\(text)\"")
    }
    return try names.map { try members.id(String($0)) }
  }

  /// Reads votes of the form `NODE=VOTES`; the keys of the result are the nodes' positions.
  func votes(_ texts: [String]) throws -> [Int: UInt32] {
    var votes: [Int: UInt32] = [:]
    for text in texts {
      let (name, number) = try Self.split(text)
      let position = try members.position(of: name)
      guard let value = UInt32(number) else {
        throw ValidationError("the votes of \(name) are a number, not \"\(number)\"")
      }
      guard votes.updateValue(value, forKey: position) == nil else {
        throw ValidationError("--votes gives node \"\(escaped(name))\" two numbers")
      }
    }
    return votes
  }

  private static func split(_ text: String) throws -> (key: String, value: String) {
    guard let sign = text.lastIndex(of: "="), sign > text.startIndex else {
      throw ValidationError("\"\(text)\" is not of the form KEY=VALUE")
    }
    return (String(text[..<sign]), String(text[text.index(after: sign)...]))
  }
}
