# One group for each cluster. The hosts are named as "uname -n" prints it there.
corosync:
  children:
    demo:
      vars:
        corosync_cluster: demo
        corosync_totem:
          token: 5000
      hosts:
        uno:
          corosync_nodeid: 1
          corosync_addresses: [10.10.0.1]
        dos:
          corosync_nodeid: 2
          corosync_addresses: [10.10.0.2]
        tres:
          corosync_nodeid: 3
          corosync_addresses: [10.10.0.3]
