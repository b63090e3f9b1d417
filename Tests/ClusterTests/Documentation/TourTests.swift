import TestSupport
import Testing

/// The `console cluster` blocks of a page: in each a command and lines that it prints.
private struct Transcripts {
  let all: [[Substring]]

  init(in page: String) throws {
    all = try Repository.text(page).split(separator: "```console cluster\n").dropFirst()
      .map { rest in
        rest.split(separator: "\n", omittingEmptySubsequences: false).prefix { $0 != "```" }
          // `[...]` marks omitted lines, and `--yes` answers the questions.
          .filter { !$0.isEmpty && $0 != "[...]" && !$0.hasSuffix("[y/N] y") }
      }
  }

  /// Runs the commands one after the other on the node uno, and checks that they print the lines.
  func check(on lab: LabCluster, sourceLocation: SourceLocation = #_sourceLocation) throws {
    let program = try CommandProcess.path(ofProduct: "corosync-edit")
    for transcript in all {
      let command = transcript[0].replacing("# corosync-edit", with: program) + " --yes"
      let run = try lab.run(["sh", "-c", "\(command) 2>&1"], within: .seconds(300))
      let lines = Set(run.lines.map(timeless))
      for line in transcript.dropFirst() {
        #expect(
          lines.contains(timeless(line)), "\(transcript[0]): \(line)\n\(run)",
          sourceLocation: sourceLocation)
      }
    }
  }

  /// A text without the times in its ids, so that the texts of two runs can be compared.
  private func timeless(_ text: some StringProtocol) -> String {
    String(text).replacing(/\d{8}T\d{6}Z/) { _ in "" }
  }
}

extension ClusterTests {
  /// The commands on a cluster in Documentation/tour.md, with their output.
  @Suite(.lab("--ssh")) struct TourTests {
    @Test func `the commands print what is shown`() throws {
      let lab = try LabCluster.ofSuite
      try lab.install()
      let tour = try Transcripts(in: "Documentation/tour.md")
      #expect(tour.all.count == 3)
      try tour.check(on: lab)
    }
  }
}
