/// The SHA-256 checksum of a content (FIPS 180-4), as sha256sum(1) prints it.
package struct Checksum: Hashable {
  /// 64 hexadecimal digits.
  package let text: String

  package init(_ bytes: [UInt8]) {
    var state = Self.start
    let wholeBlocksLength = bytes.count - bytes.count % 64
    bytes.withUnsafeBufferPointer { bytes in
      for block in stride(from: 0, to: wholeBlocksLength, by: 64) {
        Self.mix(bytes[block..<block + 64], &state)
      }
    }
    let end = Self.padded(bytes[wholeBlocksLength...], ofLength: bytes.count)
    end.withUnsafeBufferPointer { end in
      for block in stride(from: 0, to: end.count, by: 64) {
        Self.mix(end[block..<block + 64], &state)
      }
    }
    text = Self.digits(of: state)
  }

  private typealias State = InlineArray<8, UInt32>

  /// Pads the bytes after the last whole block to one or two blocks (section 5.1.1).
  private static func padded(_ rest: ArraySlice<UInt8>, ofLength length: Int) -> [UInt8] {
    // One bit marks the end. Zeros fill the block up to byte 56, where the length in bits begins.
    var end = Array(rest) + [0x80]
    end += [UInt8](repeating: 0, count: (64 + 56 - end.count) % 64)
    withUnsafeBytes(of: (UInt64(length) * 8).bigEndian) { end += $0 }
    return end
  }

  private static func digits(of state: State) -> String {
    String(unsafeUninitializedCapacity: 64) { text in
      for place in 0..<64 {
        // Each word gives 8 digits of 4 bits, the highest bits first.
        let word = state[place / 8]
        let shift = 28 - 4 * (place % 8)
        let digit = UInt8((word >> shift) & 0xF)
        text[place] = digit < 10 ? UInt8(ascii: "0") + digit : UInt8(ascii: "a") + digit - 10
      }
      return 64
    }
  }

  /// Adds a block of 64 bytes to the hash (section 6.2.2, which also names the variables).
  private static func mix(_ block: Slice<UnsafeBufferPointer<UInt8>>, _ state: inout State) {
    func rotatedRight(_ word: UInt32, _ count: UInt32) -> UInt32 {
      word >> count | word << (32 - count)
    }
    let bytes = UnsafeRawBufferPointer(UnsafeBufferPointer(rebasing: block))
    var words = InlineArray<64, UInt32>(repeating: 0)
    for index in 0..<16 {
      words[index] = UInt32(
        bigEndian: bytes.loadUnaligned(fromByteOffset: 4 * index, as: UInt32.self))
    }
    for index in 16..<64 {
      let near = words[index - 2]
      let far = words[index - 15]
      let smallSigma0 = rotatedRight(far, 7) ^ rotatedRight(far, 18) ^ (far >> 3)
      let smallSigma1 = rotatedRight(near, 17) ^ rotatedRight(near, 19) ^ (near >> 10)
      words[index] = words[index - 16] &+ words[index - 7] &+ smallSigma0 &+ smallSigma1
    }
    var a = state[0]
    var b = state[1]
    var c = state[2]
    var d = state[3]
    var e = state[4]
    var f = state[5]
    var g = state[6]
    var h = state[7]
    for index in 0..<64 {
      let sigma1 = rotatedRight(e, 6) ^ rotatedRight(e, 11) ^ rotatedRight(e, 25)
      let sigma0 = rotatedRight(a, 2) ^ rotatedRight(a, 13) ^ rotatedRight(a, 22)
      let choice = (e & f) ^ (~e & g)
      let majority = (a & b) ^ (a & c) ^ (b & c)
      let sum = h &+ sigma1 &+ choice &+ constants[index] &+ words[index]
      h = g
      g = f
      f = e
      e = d &+ sum
      d = c
      c = b
      b = a
      a = sum &+ sigma0 &+ majority
    }
    let mixed: State = [a, b, c, d, e, f, g, h]
    for index in 0..<8 { state[index] &+= mixed[index] }
  }

  private static let start: State = [
    0x6A09_E667, 0xBB67_AE85, 0x3C6E_F372, 0xA54F_F53A,
    0x510E_527F, 0x9B05_688C, 0x1F83_D9AB, 0x5BE0_CD19,
  ]

  private static let constants: InlineArray<64, UInt32> = [
    0x428A_2F98, 0x7137_4491, 0xB5C0_FBCF, 0xE9B5_DBA5,
    0x3956_C25B, 0x59F1_11F1, 0x923F_82A4, 0xAB1C_5ED5,
    0xD807_AA98, 0x1283_5B01, 0x2431_85BE, 0x550C_7DC3,
    0x72BE_5D74, 0x80DE_B1FE, 0x9BDC_06A7, 0xC19B_F174,
    0xE49B_69C1, 0xEFBE_4786, 0x0FC1_9DC6, 0x240C_A1CC,
    0x2DE9_2C6F, 0x4A74_84AA, 0x5CB0_A9DC, 0x76F9_88DA,
    0x983E_5152, 0xA831_C66D, 0xB003_27C8, 0xBF59_7FC7,
    0xC6E0_0BF3, 0xD5A7_9147, 0x06CA_6351, 0x1429_2967,
    0x27B7_0A85, 0x2E1B_2138, 0x4D2C_6DFC, 0x5338_0D13,
    0x650A_7354, 0x766A_0ABB, 0x81C2_C92E, 0x9272_2C85,
    0xA2BF_E8A1, 0xA81A_664B, 0xC24B_8B70, 0xC76C_51A3,
    0xD192_E819, 0xD699_0624, 0xF40E_3585, 0x106A_A070,
    0x19A4_C116, 0x1E37_6C08, 0x2748_774C, 0x34B0_BCB5,
    0x391C_0CB3, 0x4ED8_AA4A, 0x5B9C_CA4F, 0x682E_6FF3,
    0x748F_82EE, 0x78A5_636F, 0x84C8_7814, 0x8CC7_0208,
    0x90BE_FFFA, 0xA450_6CEB, 0xBEF9_A3F7, 0xC671_78F2,
  ]
}
