import ArgumentParser
import CorosyncConf
import CorosyncStore
import SystemPackage

/// Refuses a file among the arguments of a command that takes its file only with `--file`.
///
/// Commands that read take the file as an argument. If a command that writes took such a word for a
/// value, it would change the live cluster in place of that file.
enum StrayFileArgumentCheck {
  /// The advice for a word that may be a file.
  static let hint = "to change that file, put --file before it"

  /// Throws if a word is the path of a configuration file.
  static func refuseConfiguration(among words: [String]) throws {
    guard let path = words.first(where: isConfiguration) else { return }
    throw ValidationError(
      "\"\(escaped(path))\" is a configuration file; to change that file, write: \(command: "--file \(path)")"
    )
  }

  /// True if a word is the name of a file, or may be a mistyped one.
  static func mayBeFile(_ word: String) -> Bool {
    let hasDot = word.contains(".") && IPAddress(word) == nil && Double(word) == nil
    return word == "-" || word.contains("/") || hasDot || size(ofFile: word) != nil
  }

  private static func isConfiguration(_ path: String) -> Bool {
    // Devices and the files in /proc have no size; opening /dev/watchdog would arm it.
    guard let size = size(ofFile: path), (1...1 << 20).contains(size),
      let bytes = try? FileReader.readInTime(path)
    else { return false }
    let index = DocumentIndex(Document(bytes))
    return ["totem", "nodelist"].contains { (name: String) in !index.sections(name).isEmpty }
  }

  /// The size of a regular file; nil if there is none at the path.
  private static func size(ofFile path: String) -> Int64? {
    let files = BoundedFileSystem()
    let status = try? files.status(at: files.resolve(FilePath(path)))
    return status?.kind == .regular ? status?.size : nil
  }
}
