/// A module that libknet loads when a crypto or compression model is first used.
///
/// `corosync -t` loads none of them, and RPM systems have a package for each.
package struct KnetPlugin: Sendable, Hashable {
  enum Kind: String { case crypto, compress }

  let kind: Kind
  let model: String

  var fileName: String { "\(kind.rawValue)_\(model).so" }

  /// The hazard of a machine that lacks the plugin.
  var absence: Hazard {
    let effect =
      switch kind {
      case .crypto: "corosync would not start"
      case .compress: "compressed messages would stall the whole cluster"
      }
    let library = model == "lz4hc" ? "lz4" : redacted(model)
    return Hazard(
      .knetPluginMissing, .accepted,
      "the libknet plugin \(redacted(fileName)) is not installed, so \(effect)",
      advice: "install it first; the RPM package is libknet1-\(kind.rawValue)-\(library)-plugin")
  }
}

extension Configuration {
  /// The compression model in use; nil if packets are not compressed.
  package var compressionModel: String? {
    let model = projection["totem.knet_compression_model"]?.value.text
    return totem.transport == .knet && model != "none" ? model : nil
  }

  /// Returns the plugins that this configuration needs, without those that `old` needs too.
  package func knetPlugins(addedTo old: Configuration? = nil) -> [KnetPlugin] {
    guard totem.transport == .knet else { return [] }
    var plugins: [KnetPlugin] = []
    if totem.crypto.isOn {
      plugins.append(KnetPlugin(kind: .crypto, model: totem.crypto.model?.value ?? "nss"))
    }
    if let compressionModel { plugins.append(KnetPlugin(kind: .compress, model: compressionModel)) }
    let former = old?.knetPlugins() ?? []
    return plugins.filter { !former.contains($0) }
  }
}

extension [KnetPlugin] {
  /// Returns a hazard for each plugin that is not among the installed files; nil is unknown.
  package func hazards(installed: [String]?) -> [Hazard] {
    guard let installed else { return [] }
    return filter { !installed.contains($0.fileName) }.map(\.absence)
  }
}
