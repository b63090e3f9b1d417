import CorosyncConf
import CorosyncReport

extension ChangeOptions {
  /// Returns the platform of `--for`, or else that of a file's settings; warns if those are invalid.
  func profile(of file: String?, _ console: Console) -> Profile? {
    guard profile == nil, let file else { return profile }
    let settings = RepositorySettings()
    if let mistake = settings.mistake(for: file) { console.complain("warning: \(mistake)") }
    return settings.profile(of: file)
  }
}
