/// The libraries that libknet can use for encryption and compression on the daemon's host.
///
/// The daemon asks libknet for them while it reads the file.
package struct KnetLibrary: Sendable, Hashable {
  /// One of knet's two lists of libraries: the crypto models or the compression models.
  package enum List: Sendable, Hashable {
    /// Libraries for encryption and for compression.
    case cryptoModels, compressionModels
  }

  /// The values that `totem.crypto_model` can have from 3.1.3 on; older versions have a fixed list.
  package let cryptoModels: [String]

  /// The values that `totem.knet_compression_model` can have from 3.1.3 on; older versions accept
  /// any.
  package let compressionModels: [String]

  /// - Parameters:
  ///   - cryptoModels: In the order of `knet_get_crypto_list`.
  ///   - compressionModels: In the order of `knet_get_compress_list`.
  package init(cryptoModels: [String], compressionModels: [String]) {
    self.cryptoModels = cryptoModels
    self.compressionModels = compressionModels
  }

  /// The libraries of libknet 1.25 in Debian 12 with all its plugins.
  package static let debian12 = KnetLibrary(
    cryptoModels: ["nss", "openssl"],
    compressionModels: ["zlib", "lz4", "lz4hc", "lzo2", "lzma", "bzip2", "zstd"])

  subscript(list: List) -> [String] {
    switch list {
    case .cryptoModels: cryptoModels
    case .compressionModels: compressionModels
    }
  }
}
