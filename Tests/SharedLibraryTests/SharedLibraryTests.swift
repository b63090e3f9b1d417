import Glibc
import TestSupport
import Testing

/// The library and the Python module, as programs in C and Python use them.
@Suite(.needsSharedLibrary) struct SharedLibraryTests {
  private let library: SharedLibrary

  init() throws { library = try SharedLibrary() }

  @Test func `the Python module behaves as its users expect`() throws {
    try library.python("module_tests.py", [SharedLibrary.example])
  }

  @Test func `errors name no option, and in Python no JSON`() throws {
    try library.python("errors.py", [Repository.root])
  }

  @Test func `addresses can be objects, and nothing endless fills the memory`() throws {
    try library.python("addresses.py", [SharedLibrary.example])
  }

  /// With COROSYNC_EDIT_REWRITE=1 the test writes the signatures anew, and fails.
  @Test func `the page has the signatures of the module`() throws {
    let options = getenv("COROSYNC_EDIT_REWRITE") == nil ? [] : ["--rewrite"]
    try library.python("signatures.py", [Repository.path("Documentation/python.md")] + options)
  }

  @Test func `the module has the version of the program`() throws {
    let program = try library.run(CommandProcess.path(ofProduct: "corosync-edit"), "--version")
    let module = try library.run("python3", "-c", "import corosync_conf as m; print(m.__version__)")
    #expect(module.lines == [String(program.output.prefix { !$0.isWhitespace })])
  }

  @Test(.slow) func `C and Python print what the command prints`() throws {
    try compare(Corpus.ownFiles.get())
  }

  @Test(.slow, .enabled(if: Corpus.isAvailable, "\(Corpus.reason)"))
  func `they do so for the files of public projects`() throws {
    try compare(TestRun.inputs(Corpus.files.get(), every: 40))
  }

  private func compare(_ entries: [Corpus.Entry]) throws {
    let programs = [
      try CommandProcess.path(ofProduct: "corosync-edit"), try library.compile("call"),
    ]
    let files = [SharedLibrary.example] + (try library.write(entries))
    try library.python("compare.py", programs + files)
    let every = TestRun.level == .all ? 1 : 5
    try library.python("operations.py", programs + ["\(every)"] + files)
  }

  @Test(.enabled(if: SharedLibrary.hasJSONSchema, "python3-jsonschema is not installed"))
  func `the schema describes the JSON arguments`() throws {
    let files = [Repository.path("Grammar/operations.schema.json"), SharedLibrary.example]
    let rounds = ["\(SplitMix64.seed(default: 1))", "\(TestRun.rounds(2000, few: 100))"]
    try library.python("schema.py", files + rounds)
  }

  @Test func `set of a key of a missing node points to node add`() throws {
    let result = try CommandProcess.run([
      CommandProcess.path(ofProduct: "corosync-edit"), "set", "nodelist.node[name=new].nodeid=4",
      "--file", SharedLibrary.example, "--output", "-",
    ])
    #expect(result.status == 1 && result.errors.contains("corosync-edit node add"), "\(result)")
  }

  @Test(.slow) func `any bytes give a result or an error, and no secret`() throws {
    let seed = SplitMix64.seed(default: 1)
    let rounds = TestRun.rounds(5000, few: 30)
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
