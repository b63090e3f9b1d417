/// The ping timers that are written into the file around a ``PingTimerJump``.
///
/// Each link keeps the shortest of its intervals, so that only its timeout changes with the token
/// timeout. Both are written out, because derived timers would follow the token timeout. Each of
/// these steps can then be rolled back with one reload, too:
///
/// 1. Set the interval, and the timeout of the old file.
/// 2. Make the change, with the timeout of the new file.
/// 3. Remove the temporary timers.
package struct TemporaryPingTimers {
  private let intervals: [LinkNumber: Milliseconds]

  /// Creates the timers that suit all of the files.
  package init(for files: [Configuration]) {
    let pairs = files.flatMap { file in file.timers.pings.map { ($0.key, $0.value.interval) } }
    intervals = Dictionary(pairs) { min($0, $1) }
  }

  /// Returns the operations that put these timers into a file.
  package func settings(for file: Configuration) -> [SetKey] {
    file.links.flatMap { link -> [SetKey] in
      guard let interval = intervals[link], let ping = file.timers.pings[link] else { return [] }
      return SetKey.pingTimers(of: link, interval: interval, timeout: ping.timeout)
    }
  }

  /// True if temporary timers are all that a file adds to the `plain` one.
  package static func areOnlyDifference(in file: Configuration, from plain: Configuration) -> Bool {
    guard file.interfaces.values.contains(where: { $0.pingInterval != nil }) else { return false }
    let expected = try? plain.document.applying(Self(for: [file]).settings(for: plain))
    return expected?.bytes == file.document.bytes
  }

  /// Returns the steps from `old` with temporary timers, from the first jump to the last one.
  ///
  /// The steps stay as they are if there is no jump, or if the timers can't be set in a file.
  static func protecting(_ steps: [Migration.Step], from old: Configuration) -> [Migration.Step] {
    let files = [old] + steps.map { Configuration(old.document.withContent($0.bytes)) }
    let jumps = steps.indices.filter { index in
      !PingTimerJump.links(from: files[index], to: files[index + 1]).isEmpty
    }
    guard let first = jumps.first, let last = jumps.last else { return steps }
    let plainFiles = Array(files[first...last + 1])
    let timers = Self(for: plainFiles)
    let titles = ["set temporary ping timers"] + steps[first...last].map(\.title)

    var result = Array(steps[..<first])
    func add(_ title: String, _ document: Document) {
      // A file may have the very same timers already.
      guard document.bytes != result.last?.bytes ?? old.document.bytes else { return }
      result.append(Migration.Step(title: title, bytes: document.bytes))
    }
    for (title, file) in zip(titles, plainFiles) {
      guard let document = try? file.document.applying(timers.settings(for: file)) else {
        return steps
      }
      add(title, document)
    }
    add("remove the temporary ping timers", files[last + 1].document)
    return result + steps[(last + 1)...]
  }
}

extension SetKey {
  /// Returns the operations that set both ping timers of a link.
  package static func pingTimers(of link: LinkNumber, interval: Milliseconds, timeout: Milliseconds)
    -> [SetKey]
  {
    let section = ConfigurationPath("totem").appending(
      "interface", .value(key: "linknumber", value: "\(link)"))
    return [
      SetKey(section.appending("knet_ping_interval"), to: "\(interval.rawValue)"),
      SetKey(section.appending("knet_ping_timeout"), to: "\(timeout.rawValue)"),
    ]
  }
}
