/// The methods that a change may use if a single reload can't apply it.
public struct ChangeMethods: OptionSet, Sendable {
  /// The bits of the options.
  public let rawValue: UInt8

  /// Creates options from their bits.
  public init(rawValue: UInt8) { self.rawValue = rawValue }

  /// Several reloads, such as those that move a link while another one carries the traffic.
  ///
  /// Changes of votes, timers and the encryption take the steps that they need without this option.
  public static let steps = ChangeMethods(rawValue: 1 << 0)

  /// A rolling restart of corosync, or a restart of the whole cluster if the change requires it.
  public static let restart = ChangeMethods(rawValue: 1 << 1)

  /// The option of the commands that allows one of the methods.
  package var option: String { contains(.restart) ? "--restart" : "--in-steps" }
}
