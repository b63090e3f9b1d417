@testable import CorosyncSafeEdit

/// A machine's answer to `doctor`, whose diagnostics a test can change in place.
@dynamicMemberLookup struct ExaminedMachine {
  /// The basic facts.
  var report: MachineState
  var diagnostics: MachineDiagnostics

  var state: MachineState {
    var state = report
    state.diagnostics = .known(diagnostics)
    return state
  }

  subscript<Value>(dynamicMember path: WritableKeyPath<MachineDiagnostics, Value>) -> Value {
    get { diagnostics[keyPath: path] }
    set { diagnostics[keyPath: path] = newValue }
  }
}
