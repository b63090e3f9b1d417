/// The commands in the output of the program, as a person reads them.
public enum PrintedAdvice {
  /// Commands that are pasted together, and were joined by `&&`.
  public typealias Offer = [TypedCommand]

  /// Returns all that can be typed now, in the order in which it was printed.
  ///
  /// Commands with a placeholder are left out. So are those that have to wait for something, unless
  /// that is only for a cause to be fixed, and `isCauseFixed` is true.
  public static func offers(in output: String, of command: TypedCommand, isCauseFixed: Bool)
    -> [Offer]
  {
    let due =
      if isCauseFixed {
        output.replacing(
          /when (that is fixed|the cause is fixed|all nodes are online)/, with: "now")
      } else {
        output.replacing(/when the cause is fixed:(\n  .*)*/, with: "")
      }
    // These tasks are done in their order, and begin with work by hand on another machine.
    let tasksElsewhere = /(?m)^(left )?to do( after the change)? on \w+:(\n  .*)*/
    let found = due.replacing(tasksElsewhere, with: "").split(separator: "\n").flatMap {
      offers(inLine: $0, on: command.node)
    }
    var seen: Set<Offer> = []
    return (found + repetition(of: command, after: output)).filter { seen.insert($0).inserted }
  }

  private static func offers(inLine line: Substring, on desk: String) -> [Offer] {
    guard ["corosync-edit ", "systemctl ", "pvecm ", "cp "].contains(where: line.contains) else {
      return []
    }
    // To give machines up for good is a decision of its own, which ``LossFollower`` takes.
    if line.contains(/only if .* permanently lost.*: corosync-edit (node|qdevice) remove/) {
      return []
    }
    let pattern = /(?:^ *|: |run "?)(?<line>(?:corosync-edit|systemctl|pvecm|s?cp) [^;,"(#]*)/
    return line.matches(of: pattern).compactMap { match in
      let lead = line[..<match.line.startIndex]
      let hasToWait = lead.contains(/\b(when|once|then|afterwards)\b/.wordBoundaryKind(.simple))
      let isForAbsentMachine = line[match.line.endIndex...].hasPrefix("\" on its console")
      if hasToWait || isForAbsentMachine || match.line.contains(/[A-Z]{4}/) { return nil }
      let place =
        lead.firstMatch(of: /(?:^| )on (\w+): $/)
        ?? lead.firstMatch(of: /^error: (\w+): .* there: $/)
      let node = place.map { String($0.1) } ?? desk
      return match.line.split(separator: " && ").map { TypedCommand($0, on: node) }
    }
  }

  /// Returns the same command with the options that its refusal asks for; empty if it asks for none.
  private static func repetition(of command: TypedCommand, after output: String) -> [Offer] {
    let pattern = /(?:to override:|add) (--force [a-z-]+|--in-steps|--restart|--if-needed)/
    let options = Set(output.matches(of: pattern).map(\.1)).sorted()
    var repeated = command
    repeated.words += options.flatMap { $0.split(separator: " ") }.map(String.init)
    return options.isEmpty ? [] : [[repeated]]
  }
}
