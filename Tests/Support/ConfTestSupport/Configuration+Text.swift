import CorosyncConf

/// Reads a text as the corosync of Debian 12 does, unless another release is given.
func configuration(_ text: String, release: Release = .debian12) -> Configuration {
  Configuration(Document(Array(text.utf8), release: release))
}
