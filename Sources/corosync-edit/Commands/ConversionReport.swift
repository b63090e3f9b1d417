import CorosyncConf
import CorosyncReport

/// The changes of a conversion and the next steps, as text and as JSON.
struct ConversionReport {
  let conversion: Conversion
  let old: Document
  let new: Document
  let file: String

  /// True if the cluster already runs with knet, so that it need not stop for the transport.
  let wasForKnet: Bool

  /// True if the new file is only shown and not written; its secrets are then hidden.
  let isDryRun: Bool

  var json: JSONObject {
    let changes = conversion.changes.map { change -> JSONObject in
      ["line": change.line, "change": change.change, "reason": change.reason]
    }
    let content = isDryRun ? Secrets(in: new).hidden(inAll: new.bytes) : new.bytes
    return [
      "file": file, "changes": changes, "needsKey": conversion.needsKey,
      "reason": conversion.reasonForNone, "steps": steps,
      "content": String(decoding: content, as: UTF8.self),
    ]
  }

  /// The next steps in their order; empty if nothing changed.
  private var steps: [String] {
    if conversion.changes.isEmpty { return [] }
    guard wasForKnet else { return stepsWithStop }
    guard let task = Configuration(old).upgradeTask, Configuration(new).upgradeTask == nil else {
      return Self.stepsWithKnet
    }
    let preparation = stepForKey.map { "\($0), and " } ?? ""
    return [
      "if the cluster is running, enable encryption there first: \(task.command)",
      "otherwise \(preparation)put the new file in place on every node",
    ]
  }

  /// Nil if the new file needs no key file.
  private var stepForKey: String? {
    let crypto = Configuration(new).totem.crypto
    guard conversion.needsKey, crypto.key == nil else { return nil }
    let key = crypto.keyFile?.value ?? Configuration.usualKeyPath
    return "install the same key, of 128 bytes or more, as \(redacted(key)) on every node "
      + "(corosync-keygen generates one)"
  }

  private static let stepsWithKnet = [
    "see its effect on the running cluster: corosync-edit diff OLD NEW",
    "put it in place: corosync-edit apply NEW",
  ]

  private var stepsWithStop: [String] {
    let configuration = Configuration(new)
    let ports = configuration.links.map { String(configuration.port(of: $0)) }
    let noun = ports.count == 1 ? "port" : "ports"
    var preparations = [
      "install corosync 3 on every node, and open UDP \(noun) "
        + "\(ports.joined(separator: ", ")) between all nodes"
    ]
    if let stepForKey { preparations.append(stepForKey) }
    return preparations + [
      "stop the resources and Pacemaker, and any other corosync clients, on all nodes",
      "stop corosync on all nodes: nodes with the old transport and the new one don't see each other",
      "put the new file in place on every node, and check it with \"corosync -t\"",
      "start corosync on all nodes, and check \"corosync-edit status\" and \"verify\"",
      "start Pacemaker and the other corosync clients again",
    ]
  }

  var changeLines: [String] {
    if conversion.changes.isEmpty {
      return ["\(file): nothing to convert" + (conversion.reasonForNone.map { ": \($0)" } ?? "")]
    }
    return conversion.changes.map { change in
      let place = change.line.map { "line \($0): " } ?? ""
      return "\(place)\(change.change) (\(change.reason))"
    }
  }

  var lines: [String] {
    if conversion.changes.isEmpty { return changeLines }
    let head =
      if wasForKnet {
        "the file already used knet, so the cluster need not be stopped; next steps:"
      } else {
        "the cluster has to be stopped for this, in this order:"
      }
    return changeLines + [head] + SeriesText.numbered(steps)
  }
}
