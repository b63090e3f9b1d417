import CorosyncStore
import Glibc

/// True if a program with this name is in the `PATH`.
package func isInstalled(_ program: String) -> Bool { path(ofProgram: program) != nil }

/// The path of the first program with this name in the `PATH`; nil if there is none.
package func path(ofProgram name: String) -> String? {
  let path = variable("PATH") ?? "/usr/bin:/bin"
  return path.split(separator: ":").lazy.map { "\($0)/\(name)" }.first { access($0, X_OK) == 0 }
}
