import CFiber

extension Fiber {
  private final class Body {
    let run: () -> (own: Fiber, next: Fiber)

    init(_ run: @escaping () -> (own: Fiber, next: Fiber)) { self.run = run }

    /// Runs a body and frees it, which nothing can do after the last switch.
    @inline(never)
    static func consume(_ pointer: UnsafeMutableRawPointer) -> (own: Fiber, next: Fiber) {
      Unmanaged<Body>.fromOpaque(pointer).takeRetainedValue().run()
    }
  }

  /// Makes a fiber for the stack of the caller.
  static func ofCaller() -> Fiber { fiber_make(nil, nil) }

  /// Makes a fiber; `body` returns this fiber, and the one that runs after its end.
  static func running(_ body: @escaping () -> (own: Fiber, next: Fiber)) -> Fiber {
    fiber_make(
      { pointer in
        guard let pointer else { preconditionFailure("a fiber has no body") }
        let (own, next) = Body.consume(pointer)
        fiber_switch(own, next)
      }, Unmanaged.passRetained(Body(body)).toOpaque())
  }
}
