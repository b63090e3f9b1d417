import TestSupport

extension TwinBench {
  /// A cluster that runs the file of a case in `Tests/Records`, with the state folder of that case.
  ///
  /// `edit` changes the text of each record.
  init(records: String) throws {
    let place = Repository.path("Tests/Records/\(records)")
    try self.init(CommandFile.text("\(place)/corosync.conf"))
    try folder.makeFolder("state")
    func copy(_ path: String, isRecord: Bool) throws {
      var text = try CommandFile.text("\(place)/\(path)")
      if isRecord {
        text.replace("file: /etc/corosync/corosync.conf", with: "file: \(live)")
      }
      try folder.write(path, text)
    }
    for kind in try CommandFile.names(in: "\(place)/state") {
      try folder.makeFolder("state/\(kind)")
      for id in try CommandFile.names(in: "\(place)/state/\(kind)") {
        let path = "state/\(kind)/\(id)"
        guard kind == "entries" else {
          try copy(path, isRecord: true)
          continue
        }
        try folder.makeFolder(path)
        for file in try CommandFile.names(in: "\(place)/\(path)") {
          try copy("\(path)/\(file)", isRecord: file == "entry")
        }
      }
    }
  }
}
