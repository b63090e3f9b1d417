import TestSupport
import Testing

/// A write to `/etc/pve` returns before the other nodes have applied it.
@Suite(.needsPmxcfs) struct SlowSharedFileTests {
  @Test func eachStepOfAMoveWaitsForTheSharedFile() throws {
    let lab = try LabCluster.withSSH(["--pmxcfs"])
    defer { lab.takeDown() }
    // Only the thread that receives from corosync waits with epoll, so reads stay quick, and stale.
    try lab.require(
      """
      read -r pid </run/pve-cluster.pid
      strace -f -e trace=epoll_wait -e inject=epoll_wait:delay_exit=400ms -p "$pid" </dev/null >/dev/null 2>&1 &
      while grep -q '^TracerPid:.0$' "/proc/$pid/status"; do sleep 0.05; done
      """, on: "tres")
    try lab.require("corosync-edit link move 0 --network 10.10.1.0/24 --yes")
    #expect(try lab.commonFile().contains("ring0_addr: 10.10.1.3"))
  }
}
