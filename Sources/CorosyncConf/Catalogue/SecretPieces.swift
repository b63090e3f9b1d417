/// All runs of a few bytes in some secrets, by which even a part of a secret is recognized.
struct SecretPieces: Sendable {
  /// The length in bytes of a piece, and so of the shortest part that is recognized.
  private static let pieceLength = 6

  /// The number of pieces at which further secrets are skipped, so that a file full of secrets
  /// can't use up the memory.
  ///
  /// Real secrets have fewer pieces than this.
  private static let pieceLimit = 1 << 16

  /// No message shows more than this many bytes from the start of a secret.
  private static let longestQuotation = 512

  /// The overlapping pieces, each packed into one number.
  private var pieces: Set<UInt64> = []

  init() {}

  init(of secrets: some Sequence<ArraySlice<UInt8>>) {
    var pieces: Set<UInt64> = []
    for secret in secrets where pieces.count < Self.pieceLimit {
      Self.forEachPiece(of: secret.prefix(Self.longestQuotation)) { piece, _ in
        pieces.insert(piece)
      }
    }
    self.pieces = pieces
  }

  var isEmpty: Bool { pieces.isEmpty }

  mutating func formUnion(_ other: SecretPieces) { pieces.formUnion(other.pieces) }

  /// Returns the ranges of a text that consist of these pieces, in order.
  ///
  /// Pieces that overlap or touch make one range.
  func ranges(in text: [UInt8]) -> [Range<Int>] {
    if pieces.isEmpty { return [] }
    var found: [Range<Int>] = []
    Self.forEachPiece(of: text) { piece, end in
      guard pieces.contains(piece) else { return }
      let start = end - Self.pieceLength
      if let last = found.last, last.upperBound >= start {
        found[found.count - 1] = last.lowerBound..<end
      } else {
        found.append(start..<end)
      }
    }
    return found
  }

  /// Calls `use` with each run of ``pieceLength`` bytes as a number, and with the offset of its end.
  private static func forEachPiece(
    of bytes: some Collection<UInt8>, _ use: (_ piece: UInt64, _ end: Int) -> Void
  ) {
    let mask = (UInt64(1) << UInt64(8 * pieceLength)) - 1
    var piece: UInt64 = 0
    for (offset, byte) in bytes.enumerated() {
      piece = ((piece << 8) | UInt64(byte)) & mask
      let end = offset + 1
      if end >= pieceLength { use(piece, end) }
    }
  }
}
