extension KnownLogMessages {
  /// The messages of systemd, the kernel and libqb around a failure of corosync.
  static let machine = #"""
    == systemd
    corosync.service: Main process exited, code=killed | corosync.service: Main process exited, code=dumped
    corosync.service: Failed with result 'signal' | corosync.service: Failed with result 'core-dump'
      critical: corosync was terminated by a signal: with SEGV, ABRT, BUS or ILL it crashed, and
        with KILL somebody or the kernel killed it
      do: after a crash, "coredumpctl info corosync" shows where, and newer packages of corosync and
        libknet often help. After SIGKILL, look for "Out of memory" in "journalctl -k"
    corosync.service: Failed with result 'oom-kill'
    corosync.service: A process of this unit has been killed by the OOM killer
      critical: the kernel killed corosync for lack of memory
      do: find what used the memory, then start corosync again
    corosync.service: start operation timed out | corosync.service: Failed with result 'timeout'
    corosync.service: State 'stop-sigterm' timed out | corosync.service: Stopping timed out
    corosync.service: Killing process
      error: corosync did not start or stop in time, and systemd killed it; at startup it usually
        waits for a host name or an address
      do: run "corosync-edit doctor" on this machine
    corosync.service: Main process exited, code=exited | corosync.service: Control process exited
    corosync.service: Failed with result | Failed to start Corosync Cluster Engine
    Failed to start corosync.service | corosync.service: Unit entered failed state
    Unit corosync.service entered failed state
      error: corosync has exited or did not start; this line is only the result
      do: pass corosync's preceding lines to "corosync-edit explain", or run "corosync-edit doctor"
        on this machine
    corosync.service: Start request repeated too quickly
      error: corosync failed repeatedly, and hit systemd's start limit
      do: correct the first failure, then run "systemctl reset-failed corosync"
    Dependency failed for Corosync Cluster Engine | Dependency failed for corosync.service
    corosync.service: Job * failed with result 'dependency' | Job corosync.service/start failed
      critical: corosync was not started, since a unit that it needs failed: usually the network, or
        pve-cluster on Proxmox VE
      do: "systemctl --failed" names that unit
    pve-cluster.service: Failed with result | pve-cluster.service: Main process exited
    pve-cluster.service: Control process exited | pve-cluster.service: Start request repeated too quickly
    Failed to start The Proxmox VE cluster filesystem | Failed to start pve-cluster.service
      error: pmxcfs has exited or did not start, so /etc/pve is empty
      do: pass the preceding lines of pmxcfs to "corosync-edit explain", then run "systemctl restart
        pve-cluster"
    pacemaker.service: Failed with result | pacemaker.service: Main process exited
    Failed to start Pacemaker High Availability | Failed to start pacemaker.service
    Dependency failed for pacemaker.service
      error: Pacemaker has exited or did not start, usually because corosync has
      do: run "corosync-edit doctor" on this machine
    corosync-qdevice.service: Failed with result | corosync-qdevice.service: Main process exited
    Failed to start Corosync Qdevice daemon | Failed to start corosync-qdevice.service
    Dependency failed for corosync-qdevice.service
      error: corosync-qdevice has exited or did not start, and the quorum device has no vote here
      do: pass its preceding lines to "corosync-edit explain", or run "corosync-edit doctor" on this
        machine
    corosync-qnetd.service: Failed with result | corosync-qnetd.service: Main process exited
    Failed to start Corosync Qdevice Network daemon | Failed to start corosync-qnetd.service
      error: corosync-qnetd has exited or did not start, so no cluster gets its vote
      do: "journalctl -b -u corosync-qnetd | corosync-edit explain -" shows why
    ==
    Job for corosync.service failed because
      error: corosync did not start, and systemctl does not know why
      do: run "corosync-edit doctor" on this machine
    == kernel
    Detected Hardware Unit Hang | Detected Tx Unit Hang | Reset adapter unexpectedly
    NETDEV WATCHDOG | * transmit queue * timed out
      critical: a NIC or its driver hangs: it has a carrier but sends nothing, and the other nodes
        lose this one
      do: with Intel's e1000e, "ethtool -K NIC tso off gso off" usually fixes it; otherwise try
        another kernel or firmware, and give corosync a second link on another NIC
    * NIC Link is Down | * Link is Down | Link down | link status definitely down
    now running without any active interface
      error: a NIC lost its carrier because its cable was pulled, or the switch or its port went
        down; this matters if a corosync link uses that NIC
      do: compare the NIC with "corosync-edit link list"; check the cable and the switch's log
    received packet on * with own address as source address
      error: this machine's own packets come back to it: the network has a loop, or a bond does not
        match the switch configuration
      do: check the cabling between the switches, STP, and the bond mode
    duplicate address * detected
      error: another device has an address of this machine
      do: give one of them another address; "corosync-edit doctor" shows if a link has it
    nf_conntrack: table full | neighbor table overflow | neighbour table overflow
      error: a kernel table is full, so new packets are dropped, including those of corosync
      do: raise net.netfilter.nf_conntrack_max, or net.ipv4.neigh.default.gc_thresh3 for neighbours
    dropped over-mtu packet
      warning: a packet exceeded the MTU of a bridge port, and was dropped
      do: give the bridge and all its ports the same MTU
    Out of memory: Kill* process | Memory cgroup out of memory | * invoked oom-killer
      critical: memory ran out, and the kernel killed a process; before that the machine usually
        stalls for so long that the other nodes lose it
      do: find what used the memory, and leave some free for the host
    soft lockup - CPU | * detected hard LOCKUP | * detected stalls on CPU | * self-detected stall on CPU
      critical: a CPU was stuck for many seconds, so corosync may have stalled: a kernel bug, or a
        hypervisor that did not schedule this VM
      do: check the lines that follow, and the load, backups and snapshots of the host
    task * blocked for more than * seconds
      warning: a program has waited for minutes for a disk or a file system, such as /etc/pve
        without a working cluster
      do: look for disk errors before this line, and run "corosync-edit doctor"
    corosync[*]: segfault at | traps: corosync[
      critical: corosync crashed
      do: "coredumpctl info corosync" shows where; newer packages of corosync and libknet often help
    watchdog did not stop | Initiating system reboot
      critical: nothing feeds the watchdog any more, and it resets this machine, unless the machine
        is shutting down anyway
      do: check the lines of corosync, watchdog-mux or sbd in the minute before
    == corosync
    shm connection FAILED | couldn't allocate file | couldn't create file for mmap
    couldn't create circular mmap | qb_rb_open | Error in connection setup
      error: a program could not connect to corosync: if the reason at the end is "No space left",
        /dev/shm is full; otherwise the program lacks permission, or has exited
      do: check "df -h /dev/shm"; in a container give it 256 MB or more
    Type of received message is wrong
      error: a packet does not belong to this cluster: the sender uses different encryption or a
        different version, or belongs to another cluster on the same port
      do: compare the files and "corosync -v" on all nodes; give each cluster a port of its own
    Source host * not reachable yet
      warning: packets come from that node, but it does not respond to this one. That is normal
        while it joins, and otherwise means that only one direction works
      do: if it persists, run "corosync-edit doctor"
    """#
}
