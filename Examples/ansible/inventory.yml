clusters:
  hosts:
    berlin-1.example.org:
    vienna-1.example.org:
      corosync_keys:
        totem.token: 5000
        logging.debug: false
  vars:
    # These keys are for all clusters that have no corosync_keys of their own.
    corosync_keys:
      totem.token: 5000
