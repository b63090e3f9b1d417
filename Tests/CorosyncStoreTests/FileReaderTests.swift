import CorosyncStore
import SystemPackage
import TestSupport
import Testing

@Suite struct FileReaderTests {
  @Test(arguments: [1, 17, 16_384, 100_000])
  func `a file is read up to the limit, and refused beyond it`(size: Int) throws {
    let folder = try CommandFolder()
    let bytes = (0..<size).map { UInt8($0 % 251) }
    try CommandFile.write(bytes, to: folder["file"])
    #expect(try FileReader.read(folder["file"], limit: size) == bytes)
    #expect(throws: Errno.fileTooLarge) { try FileReader.read(folder["file"], limit: size - 1) }
  }

  @Test func `a file that reports no size is read too`() throws {
    #expect(try FileReader.read("/proc/sys/kernel/ostype") == Array("Linux\n".utf8))
    #expect(try FileReader.read("/dev/null").isEmpty)
    #expect(throws: Errno.fileTooLarge) { try FileReader.read("/dev/zero", limit: 100_000) }
  }
}
