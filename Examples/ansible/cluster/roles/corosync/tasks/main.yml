- name: Query corosync
  ansible.builtin.command: corosync-edit status --format json
  register: corosync_status
  check_mode: false
  changed_when: false
  # A new host has no corosync.conf. There is no output at all if the program is missing.
  failed_when: not corosync_status.stdout | default("") and not corosync_status.stderr | default("")

- name: Record the state of the host
  ansible.builtin.set_fact:
    corosync_node:
      name: "{{ inventory_hostname }}"
      nodeid: "{{ corosync_nodeid }}"
      addresses: "{{ corosync_addresses }}"
      configured: "{{ corosync_report.clusterName | default('') == corosync_cluster }}"
      quorate: "{{ corosync_report.running.quorum.quorate | default(false) }}"
  vars:
    corosync_report: "{{ corosync_status.stdout | default('{}', true) | from_json }}"

- name: Require all hosts, and a cluster that is new or quorate
  ansible.builtin.assert:
    that:
      - corosync_hosts is subset(ansible_play_batch)
      - corosync_candidates | length > 0
    fail_msg: >-
      All hosts of {{ corosync_cluster }} must be reachable and in the play, and an existing cluster must be quorate.
      "corosync-edit doctor" on a node tells why it is not.
    quiet: true

- name: Change the cluster from one of its hosts
  ansible.builtin.include_tasks: cluster.yml
  when: inventory_hostname == corosync_candidates[0]
