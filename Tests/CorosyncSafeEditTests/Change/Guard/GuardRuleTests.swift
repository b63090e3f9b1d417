import CorosyncStore
import Glibc
import TestSupport
import Testing

@testable import CorosyncSafeEdit

/// The rule by which each node decides for itself, compared with the model of the protocol.
struct GuardRuleTests {
  private static let compiler = "/usr/bin/cc"
  private static let hasCompiler = access(compiler, X_OK) == 0
  private static let hasSpin = hasCompiler && access("/usr/bin/spin", X_OK) == 0

  @Test(
    .verySlow, .enabled(if: hasSpin, "spin or a C compiler is not installed"),
    arguments: [
      [], ["-DCONFIRM"], ["-DSLOW=0", "-DFAULTS=0"], ["-DOFFLINE"], ["-DOFFLINE", "-DCONFIRM"],
      ["-DBLACKOUT"], ["-DHOLD"], ["-DHOLD", "-DOFFLINE"], ["-DPATH"], ["-DPAUSE"],
    ])
  func theModelHasNoBadEnd(_ options: [String]) throws {
    let result = try CommandProcess.run(
      [Repository.path("Tests/Protocol/check")] + options, within: .seconds(600))
    #expect(result.status == 0, "\(result)")
    #expect(result.lines.count { $0.hasSuffix("errors: 0") } == 2, "\(result)")
  }

  @Test(.verySlow, .enabled(if: hasSpin, "spin or a C compiler is not installed"))
  func theModelFindsASplitIfNoReloadWaitsForTheMembers() throws {
    let result = try CommandProcess.run(
      [Repository.path("Tests/Protocol/check"), "-DHASTY", "-DFAULTS=0"], within: .seconds(600))
    #expect(result.status == 1, "\(result)")
    #expect(result.lines.contains { $0.contains("assertion violated (pardon") }, "\(result)")
  }

  @Test(
    .verySlow, .enabled(if: hasSpin, "spin or a C compiler is not installed"),
    arguments: ["-DPATH", "-DPAUSE"])
  func theModelFindsTheHarmIfGuardsShareNothing(_ mode: String) throws {
    let result = try CommandProcess.run(
      [Repository.path("Tests/Protocol/check"), mode, "-DALOOF"], within: .seconds(600))
    #expect(result.status == 1, "\(result)")
    let violation = try #require(result.lines.first { $0.contains("assertion violated") })
    #expect(violation.contains("ignorant"), "\(result)")
  }

  /// Each possible view of a node, with the action that the model's own expressions give for it.
  @Test(.enabled(if: hasCompiler, "no C compiler is installed"), arguments: [false, true])
  func theRuleIsThatOfTheModel(needsConfirmation: Bool) throws {
    let folder = try CommandFolder()
    let model = try Repository.lines("Tests/Protocol/all-nodes.pml")
    let expressions = model.filter { $0.hasPrefix("#") && !$0.hasSuffix("\\") }
    _ = try folder.write("model.h", expressions.joined(separator: "\n") + "\n")
    let source = try folder.write("views.c", Self.program)
    let program = folder["views"]
    let built = try CommandProcess.run(
      [Self.compiler, "-w", "-o", program, source] + (needsConfirmation ? ["-DCONFIRM"] : []))
    #expect(built.status == 0, "\(built)")
    let lines = try CommandProcess.run([program]).lines
    #expect(lines.count == 2592)
    for line in lines {
      let words = line.split(separator: " ").map { String($0) }
      let numbers = words.dropLast(3).compactMap { Int($0) }
      let rule = try #require(Self.rule(numbers, needsConfirmation: needsConfirmation))
      let answers = [
        "\(rule.waitsOnlyForOfflineNodes)", "\(rule.mayHoldRollback)", "\(rule.action)",
      ]
      #expect(answers == words.suffix(3), "\(rule)")
    }
  }

  /// The rule for eight numbers of the model.
  ///
  /// They are the file, the record, 1 if the second and the third node are seen, the contents that
  /// the three nodes run, and 1 if the second node has written the rollback.
  private static func rule(_ numbers: [Int], needsConfirmation: Bool) -> GuardRule? {
    guard numbers.count == 8 else { return nil }
    let versions = numbers[4...6].map { RecordedContent.allCases[$0] }
    let seen = [true, numbers[2] == 1, numbers[3] == 1]
    return GuardRule(
      record: GuardRule.RecordedStage.allCases[numbers[1] - 1],
      file: RecordedContent.allCases[numbers[0]], own: versions[0],
      members: zip(versions, seen).filter(\.1).map(\.0), isWhole: !seen.contains(false),
      needsConfirmation: needsConfirmation, isRollbackSignaled: seen[1] && numbers[7] == 1)
  }

  private static let program = """
    #include <stdio.h>
    typedef unsigned char byte;
    byte file[3], ver[3], rec[3], up[3], cut[3], late[3], guard[3], due[3], sent[3], lost[3], met[3];
    #include "model.h"
    int main(void) {
      for (int i = 0; i < 3; i++) up[i] = late[i] = guard[i] = 1;
      for (file[0] = 0; file[0] < 3; file[0]++) for (rec[0] = STAGED; rec[0] <= COMMITTED; rec[0]++)
      for (int seen = 0; seen < 4; seen++) for (int runs = 0; runs < 27; runs++)
      for (int written = 0; written < 2; written++) {
        file[1] = written ? 2 : 1;
        cut[1] = !(seen & 1); cut[2] = !(seen & 2);
        ver[0] = runs % 3; ver[1] = runs / 3 % 3; ver[2] = runs / 9;
        const char *action = BACK(0) || RAISE(0) ? "rollBack" : LOAD(0) ? "reload"
          : !all(0, file[0]) ? "wait" : file[0] == 1 && rec[0] != COMMITTED ? "commit" : "end";
        printf("%d %d %d %d %d %d %d %d %s %s %s\\n", file[0], rec[0], !cut[1], !cut[2], ver[0], ver[1], ver[2],
          written, WAITS(0) ? "true" : "false", MAYHOLD(0) ? "true" : "false", action);
      }
    }

    """
}
