import TestSupport
import Testing

/// The library and the Python module, as programs in C and Python use them.
@Suite(.needsSharedLibrary) struct SharedLibraryTests {
  private let library: SharedLibrary

  init() throws { library = try SharedLibrary() }

  @Test func `the Python module behaves as its users expect`() throws {
    try library.python("module_tests.py", [SharedLibrary.example])
  }

  @Test(.slow) func `C and Python print what the command prints`() throws {
    try compare(Corpus.ownFiles.get())
  }

  @Test(.slow, .enabled(if: Corpus.isAvailable, "\(Corpus.reason)"))
  func `they do so for the files of public projects`() throws {
    try compare(TestRun.inputs(Corpus.files.get(), every: 10))
  }

  private func compare(_ entries: [Corpus.Entry]) throws {
    let programs = [
      try CommandProcess.path(ofProduct: "corosync-edit"), try library.compile("call"),
    ]
    try library.python("compare.py", programs + [SharedLibrary.example] + library.write(entries))
  }

  @Test(.slow) func `any bytes give a result or an error, and no secret`() throws {
    let seed = SplitMix64.seed(default: 1)
    let rounds = TestRun.rounds(5000, few: 100)
    try library.python("fuzz.py", ["\(seed)", "\(rounds)"] + library.write(Corpus.entries))
  }

  @Test func `wrong arguments give errors`() throws {
    try library.run(library.compile("arguments"))
  }

  @Test func `calls leak no memory`() throws {
    // malloc counts the free blocks in its cache as used.
    try library.run(
      "env", "GLIBC_TUNABLES=glibc.malloc.tcache_count=0", library.compile("leaks"),
      "\(TestRun.rounds(100_000, few: 1000))")
  }

  @Test func `eight threads get the results of one`() throws {
    try library.run(library.compile("threads"), "\(TestRun.rounds(200, few: 3))")
  }

  @Test func `it needs neither Swift nor corosync, and no more than RHEL 9 has`() throws {
    try library.run(Repository.path("Packaging/check-libraries"), library.path)
    let dynamic = try library.run("readelf", "--dynamic", library.path).output
    #expect(dynamic.contains("soname: [\(SharedLibrary.soname)]"))
    #expect(!dynamic.contains("RUNPATH") && !dynamic.contains("RPATH"), "\(dynamic)")
  }

  @Test func `the exports are those of the header, and nothing promised is gone`() throws {
    try library.run(Repository.path("Tests/Promises/library"), library.path)
  }
}
