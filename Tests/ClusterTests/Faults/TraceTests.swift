import TestSupport
import Testing

/// The calls that are read from the output of strace.
struct TraceTests {
  /// The number of calls for memory differs between two runs of the same change.
  @Test func callsForMemoryAreNoDeeds() {
    let trace = Trace(
      """
      brk(0x55d0c1a4e000) = 0x55d0c1a4e000
      mmap(NULL, 1052672, PROT_READ|PROT_WRITE, MAP_PRIVATE|MAP_ANONYMOUS, -1, 0) = 0x7f2c1e400000
      mmap(NULL, 4096, PROT_READ, MAP_PRIVATE, 5</etc/corosync/corosync.conf>, 0) = 0x7f2c1e600000
      munmap(0x7f2c1e400000, 1052672) = 0
      fsync(5</etc/corosync>) = 0
      """)
    #expect(trace.calls.filter { !$0.isForMemory }.map(\.name) == ["mmap", "fsync"])
  }

  @Test func whatDiesWithTheProgramIsNoDeed() {
    let trace = Trace(
      """
      openat(AT_FDCWD</root>, "/etc/corosync", O_RDONLY|O_DIRECTORY) = 5</etc/corosync>
      getdents64(5</etc/corosync>, 0x55d0c1a4e000 /* 3 entries */, 32768) = 80
      openat(5</etc/corosync>, ".new", O_WRONLY|O_CREAT|O_EXCL, 0600) = 6</etc/corosync/.new>
      ioctl(1</dev/pts/0<char 136:0>>, TIOCGWINSZ, {ws_row=24, ws_col=80}) = 0
      ioctl(6</etc/corosync/.new>, FICLONE, 5) = 0
      flock(6</etc/corosync/.new>, LOCK_EX|LOCK_NB) = 0
      fsync(6</etc/corosync/.new>) = 0
      flock(6</etc/corosync/.new>, LOCK_UN) = 0
      close(6</etc/corosync/.new>) = 0
      """)
    let deeds = trace.calls.filter { !$0.isPassing }
    #expect(deeds.map(\.name) == ["openat", "ioctl", "flock", "fsync"])
  }

  @Test func aNameStandsInItsFolder() {
    let trace = Trace(
      """
      openat(AT_FDCWD</root>, "/etc/corosync", O_RDONLY|O_DIRECTORY) = 5</etc/corosync>
      openat(5</etc/corosync>, ".", O_RDONLY|O_DIRECTORY) = 6</etc/corosync>
      renameat(5</etc/corosync>, ".new", 5</etc/corosync>, "corosync.conf") = 0
      write(7</etc/corosync/a>, ""..., 9) = 9
      """)
    #expect(
      trace.calls.map(\.paths) == [
        ["/etc/corosync"], ["/etc/corosync"],
        ["/etc/corosync/.new", "/etc/corosync/corosync.conf"], ["/etc/corosync/a"],
      ])
  }
}
