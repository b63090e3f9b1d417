import CorosyncConf

/// The section about the timers in effect, in words.
struct TimerPageSection {
  private struct Row {
    let what: String
    let value: String
    let key: String
    var reason = ""
  }

  let configuration: Configuration

  var html: HTML {
    section(
      "timers", "Timers in effect",
      """
      <table class="timers">
      <thead><tr><th scope="col">What happens</th><th scope="col">After</th></tr></thead>
      <tbody>
      \((totem + pings + device).map { row in
        """
        <tr><th scope="row">\(row.what) <code>\(row.key)</code>\(remark(row.reason))</th>\
        <td>\(row.value)</td></tr>
        """
      })
      </tbody>
      </table>
      """)
  }

  private var totem: [Row] {
    let timers = configuration.timers
    let surcharge = timers.tokenSurcharge.rawValue
    let reason = surcharge == 0 ? "" : "token_coefficient adds \(surcharge) ms"
    let warning = UInt64(timers.token.rawValue) * UInt64(timers.tokenWarning) / 100
    return [
      Row(
        what: "an unresponsive node is declared failed", value: "\(timers.token)", key: "token",
        reason: reason
      ),
      Row(
        what: "a new membership round starts if there is no consensus",
        value: "\(timers.consensus)", key: "consensus"),
      Row(
        what: "a lost token is retransmitted", value: "\(timers.tokenRetransmit)",
        key: "token_retransmit"),
      Row(
        what: "a late token is logged", value: timers.tokenWarning == 0 ? "never" : "\(warning) ms",
        key: "token_warning"),
    ]
  }

  /// The rows about pings; links with the same timers share their rows.
  private var pings: [Row] {
    guard configuration.totem.transport == .knet else { return [] }
    let pings = configuration.timers.pings.sorted { $0.key < $1.key }
    return pings.map(\.value).uniqued().flatMap { ping in
      let links = pings.filter { $0.value == ping }.map(\.key).phrase
      return [
        Row(what: "\(links): next ping", value: "\(ping.interval)", key: "knet_ping_interval"),
        Row(
          what: "\(links): marked down without a pong", value: "\(ping.timeout)",
          key: "knet_ping_timeout"),
        Row(
          what: "\(links): marked up again", value: counted(ping.pongCount, "answer"),
          key: "knet_pong_count"),
      ]
    }
  }

  private var device: [Row] {
    guard let device = configuration.quorum.device else { return [] }
    func row(_ what: String, _ written: Milliseconds?, _ name: String) -> Row {
      let key = Catalogue.key(name, inSection: "quorum.device")
      var value = written.map { "\($0)" }
      if case .literal(let text)? = key?.defaultValue(in: configuration.document.release) {
        value = value ?? "\(text) ms"
      }
      return Row(what: what, value: value ?? "", key: name)
    }
    return [
      row("an unresponsive quorum device loses its vote", device.timeout?.value, "timeout"),
      row("the same during a membership change", device.syncTimeout?.value, "sync_timeout"),
    ]
  }
}
