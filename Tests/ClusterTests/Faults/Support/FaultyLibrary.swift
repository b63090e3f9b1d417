import Glibc
import TestSupport

/// A library that is loaded into the program and makes its calls to corosync fail.
struct FaultyLibrary {
  static let need: String = "needs a C compiler and corosync's headers"
  static let isPossible: Bool = FaultyLibrary() != nil

  /// The way in which a call fails.
  enum Fault: String, CaseIterable {
    /// The call is not made.
    case refused = "FAULTS_REFUSED"
    /// The call is made, but its answer is lost.
    case unheard = "FAULTS_UNHEARD"
  }

  private let folder: CommandFolder

  /// Builds the library; nil if that is not possible here.
  init?() {
    guard let folder = try? CommandFolder() else { return nil }
    self.folder = folder
    guard Self.build("Tests/Lab/faults.c", as: folder["faults.so"]) else { return nil }
  }

  /// Compiles a file of the repository to a shared library; returns true if that worked.
  static func build(_ source: String, as library: String) -> Bool {
    // clang comes with Swift.
    ["clang", "cc"].contains { compiler in
      let command = [compiler, "-shared", "-fPIC", "-o", library, Repository.path(source)]
      return (try? CommandProcess.run(command))?.status == 0
    }
  }

  /// The words before a program in which the calls with these numbers fail, counted from 1.
  func prefix(_ fault: Fault, _ numbers: [Int]) -> [String] {
    unlink(folder["calls"])
    return ["env", "LD_PRELOAD=\(folder["faults.so"])", "FAULTS_LOG=\(folder["calls"])"]
      + ["\(fault.rawValue)=\(numbers.map { " \($0) " }.joined())"]
  }

  /// The names of the calls that the last program made.
  var calls: [String] {
    ((try? CommandFile.text(folder["calls"])) ?? "").split(separator: "\n").map(String.init)
  }
}
