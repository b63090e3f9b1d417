import CorosyncConf
import Glibc
import TestSupport
import Testing

struct DocumentFileTests {
  @Test(arguments: [0, 1, 70_000])
  func `every byte of a file is read`(count: Int) throws {
    let folder = try CommandFolder()
    let bytes = [UInt8](repeating: 0xFF, count: count)
    try CommandFile.write(bytes, to: folder["file"])
    #expect(try Document(contentsOfFile: folder["file"]).bytes == bytes)
  }

  @Test(arguments: [("missing", ENOENT), (".", EISDIR), ("huge", EFBIG), ("huge\0", EINVAL)])
  func `a file that can't be read is an error`(name: String, code: Int32) throws {
    let folder = try CommandFolder()
    try #require(truncate(folder.write("huge", ""), Document.fileSizeLimit + 1) == 0)
    let error = #expect(throws: Document.ReadError.self) {
      try Document(contentsOfFile: folder[name])
    }
    #expect(error?.code == code)
    #expect(error?.path == folder[name])
  }
}
