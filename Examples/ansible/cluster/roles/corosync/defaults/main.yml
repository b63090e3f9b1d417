# Each host needs these variables:
#   corosync_cluster     the cluster's name, which is also the name of its inventory group
#   corosync_nodeid      a number that the host keeps for good
#   corosync_addresses   one address for each link

# More keys for the sections totem and quorum.
corosync_totem: {}
corosync_quorum: {}

# Restart corosync if a changed key needs that.
corosync_restart: true

# How the nodes reach each other, as [user@]host[:port] by node name.
corosync_ssh: {}

# Only for every-host.yml: the authkey on the control node, and the ssh directory of root. A host that
# has an authkey keeps it; after "corosync-edit key renew", fetch the new one to the control node.
corosync_authkey: "{{ playbook_dir }}/authkey"
corosync_ssh_dir: /root/.ssh
