// The functions of corosync_conf.h, which documents them. The compiler checks them against it.

// These are names for C.
// swift-format-ignore-file: AlwaysUseLowerCamelCase

public import CCorosyncConf
import CorosyncConf

@c @implementation
public func corosync_conf_parse(
  _ bytes: UnsafeRawPointer?, _ length: Int, _ release: UnsafePointer<CChar>?,
  _ document: UnsafeMutablePointer<OpaquePointer?>?, _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  reporting(to: error) {
    let result = try Argument.result(document, "document")
    let parsed = Document(
      try Argument.content(bytes, length: length), release: try Argument.release(release))
    result.pointee = SharedDocument(parsed).retainedHandle()
  }
}

@c @implementation
public func corosync_conf_create(
  _ cluster: UnsafePointer<CChar>?, _ release: UnsafePointer<CChar>?,
  _ document: UnsafeMutablePointer<OpaquePointer?>?, _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  reporting(to: error) {
    let result = try Argument.result(document, "document")
    let new = try Argument.json(cluster, "cluster").object(NewCluster.init)
    result.pointee = try new.document(release: Argument.release(release)).retainedHandle()
  }
}

@c @implementation
public func corosync_conf_free(_ document: OpaquePointer?) {
  SharedDocument.release(document)
}

@c @implementation
public func corosync_conf_print(
  _ document: OpaquePointer?, _ bytes: UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>?,
  _ length: UnsafeMutablePointer<Int>?, _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  returningText(in: bytes, length: length, error) { try Argument.document(document).content.bytes }
}

@c @implementation
public func corosync_conf_save(
  _ document: OpaquePointer?, _ file: UnsafePointer<CChar>?,
  _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  reporting(to: error) {
    try Argument.document(document).content.save(to: Argument.text(file, "file name"))
  }
}

@c @implementation
public func corosync_conf_get(
  _ document: OpaquePointer?, _ path: UnsafePointer<CChar>?,
  _ value: UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>?,
  _ length: UnsafeMutablePointer<Int>?, _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  returningText(in: value, length: length, error) {
    try Argument.document(document).value(at: Argument.path(path))
  }
}

@c @implementation
public func corosync_conf_set(
  _ document: OpaquePointer?, _ path: UnsafePointer<CChar>?, _ value: UnsafePointer<CChar>?,
  _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  reporting(to: error) {
    let operation = SetKey(try Argument.path(path), to: try Argument.text(value, "value"))
    try Argument.document(document).change([operation.translatingDuration()])
  }
}

@c @implementation
public func corosync_conf_unset(
  _ document: OpaquePointer?, _ path: UnsafePointer<CChar>?,
  _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  reporting(to: error) { try Argument.document(document).change([UnsetKey(Argument.path(path))]) }
}

@c @implementation
public func corosync_conf_change(
  _ document: OpaquePointer?, _ paths: UnsafePointer<UnsafePointer<CChar>?>?,
  _ values: UnsafePointer<UnsafePointer<CChar>?>?, _ count: Int,
  _ changed: UnsafeMutablePointer<Bool>?, _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  changed?.pointee = false
  return reporting(to: error) {
    let operations = try Argument.operations(paths, values, count: count)
    let isChanged = try Argument.document(document).change(operations)
    changed?.pointee = isChanged
  }
}

@c @implementation
public func corosync_conf_apply(
  _ document: OpaquePointer?, _ operations: UnsafePointer<CChar>?, _ options: UnsafePointer<CChar>?,
  _ changed: UnsafeMutablePointer<Bool>?, _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  changed?.pointee = false
  return reporting(to: error) {
    let list = try OperationList.operations(in: Argument.json(operations, "operations"))
    let forced = try Argument.forced(inOptions: options)
    let isChanged = try Argument.document(document).apply(list, forced: forced)
    changed?.pointee = isChanged
  }
}

@c @implementation
public func corosync_conf_keep_config_version(
  _ document: OpaquePointer?, _ keep: Bool, _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  reporting(to: error) { try Argument.document(document).keepVersion(keep) }
}

@c @implementation
public func corosync_conf_set_profile(
  _ document: OpaquePointer?, _ profile: UnsafePointer<CChar>?,
  _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  reporting(to: error) { try Argument.document(document).setProfile(Argument.profile(profile)) }
}

@c @implementation
public func corosync_conf_keys(
  _ document: OpaquePointer?, _ json: UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>?,
  _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  returningText(in: json, error) { try CommandJSON.keys(Argument.document(document).content) }
}

@c @implementation
public func corosync_conf_cluster(
  _ document: OpaquePointer?, _ json: UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>?,
  _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  returningText(in: json, error) { try CommandJSON.cluster(Argument.document(document).content) }
}

@c @implementation
public func corosync_conf_show(
  _ document: OpaquePointer?, _ json: UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>?,
  _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  returningText(in: json, error) { try CommandJSON.show(Argument.document(document).content) }
}

@c @implementation
public func corosync_conf_lint(
  _ document: OpaquePointer?, _ name: UnsafePointer<CChar>?,
  _ json: UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>?,
  _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  returningText(in: json, error) {
    try CommandJSON.lint(Argument.document(document).content, name: Argument.fileName(name))
  }
}

@c @implementation
public func corosync_conf_diff(
  _ before: OpaquePointer?, _ beforeName: UnsafePointer<CChar>?, _ after: OpaquePointer?,
  _ afterName: UnsafePointer<CChar>?, _ json: UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>?,
  _ error: UnsafeMutablePointer<OpaquePointer?>?
) -> corosync_conf_status {
  returningText(in: json, error) {
    try CommandJSON.diff(
      from: Argument.document(before).content, name: Argument.fileName(beforeName),
      to: Argument.document(after).content, name: Argument.fileName(afterName))
  }
}

@c @implementation
public func corosync_conf_text_free(_ text: UnsafeMutablePointer<CChar>?) {
  text?.deallocate()
}

@c @implementation
public func corosync_conf_error_message(_ error: OpaquePointer?) -> UnsafePointer<CChar>? {
  ReportedError.behind(error).map { UnsafePointer($0.message) }
}

@c @implementation
public func corosync_conf_error_findings(_ error: OpaquePointer?) -> UnsafePointer<CChar>? {
  ReportedError.behind(error).map { UnsafePointer($0.findings) }
}

@c @implementation
public func corosync_conf_error_errno(_ error: OpaquePointer?) -> CInt {
  ReportedError.behind(error)?.errno ?? 0
}

@c @implementation
public func corosync_conf_error_free(_ error: OpaquePointer?) {
  ReportedError.release(error)
}
