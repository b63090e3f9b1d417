import TestSupport
import Testing

/// The section OPTIONS of a manual page, made from the help of the page's commands.
///
/// ArgumentParser's plugin writes only whole pages, and repeats the shared options for each command.
struct ManualOptions {
  let page: ManPage
  let help: HelpTree

  var section: String {
    let common = help.commonOptions
    let head = ".\\\" Made of the program's own texts by a test; see CONTRIBUTING.md.\n"
    if page.file == "corosync-edit.8" {
      let ofReading = help.leaves.first { $0.words == ["get"] }?.command.ownOptions ?? []
      return head + ".Cm help Ar COMMAND\nlists the options that a command takes.\n"
        + list("Most commands", common.filter(ofReading.contains))
        + list(
          "Commands that change a file or query other nodes",
          common.filter { !ofReading.contains($0) })
    }
    let leaves = help.leaves.filter { page.commands.contains($0.words[0]) }
    func commands(of option: HelpTree.Argument) -> String {
      leaves.filter { $0.command.ownOptions.contains(option) }
        .map { $0.words.joined(separator: " ") }.joined(separator: ", ")
    }
    let options = leaves.flatMap(\.command.ownOptions).once.filter { !common.contains($0) }
    return head + ".Xr corosync-edit 8\nhas the options that many commands share.\n"
      + options.map(commands).once.map { title in
        list(title, options.filter { commands(of: $0) == title })
      }.joined()
  }

  private func list(_ title: String, _ options: [HelpTree.Argument]) -> String {
    ".Ss \(title)\n.Bl -tag -width Ds\n\(options.map(item).joined()).El\n"
  }

  private func item(_ option: HelpTree.Argument) -> String {
    let names = (option.names ?? []).sorted { $0.name.count < $1.name.count }
      .map { $0.kind == "long" ? "-\($0.name)" : $0.name }.joined(separator: " , ")
    let takesValue = option.kind == "option"
    let value =
      option.allValues.map { " Cm \($0.joined(separator: " | "))" }
      ?? " Ar \(option.valueName ?? "")"
    let preset = takesValue ? option.defaultValue.map { "Default: \($0)." } : nil
    let text = [option.abstract, option.discussion, preset].compactMap(\.self)
    return ".It Fl \(names)\(takesValue ? value : "")\n"
      + RulesManual.filled(text.joined(separator: " "))
  }
}

struct ManualOptionsTests {
  /// With COROSYNC_EDIT_REWRITE=1 the test writes the section anew, and fails.
  @Test(arguments: ManPage.all.filter { !$0.section("COMMANDS").isEmpty })
  func `the manual has the options of the help`(_ page: ManPage) throws {
    try page.expect(section: "OPTIONS", toBe: ManualOptions(page: page, help: .load()).section)
  }
}
