import ArgumentParser

/// `--yes` for a command that changes a cluster without a question, so that scripts can always add it.
struct UnneededYesOption: ParsableArguments {
  @Flag(name: .shortAndLong, help: .hidden)
  var yes = false
}
