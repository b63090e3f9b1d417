/// An object that C callers hold as an opaque pointer.
protocol HandleObject: AnyObject {}

extension HandleObject {
  /// Returns a pointer that keeps this object alive until ``release(_:)``.
  func retainedHandle() -> OpaquePointer { OpaquePointer(Unmanaged.passRetained(self).toOpaque()) }

  static func behind(_ handle: OpaquePointer?) -> Self? { reference(handle)?.takeUnretainedValue() }

  static func release(_ handle: OpaquePointer?) { reference(handle)?.release() }

  private static func reference(_ handle: OpaquePointer?) -> Unmanaged<Self>? {
    handle.map { Unmanaged.fromOpaque(UnsafeRawPointer($0)) }
  }
}
