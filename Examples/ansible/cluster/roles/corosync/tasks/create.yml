- name: Require the nodeids that a new cluster gets
  ansible.builtin.assert:
    that: corosync_nodes | map(attribute='nodeid') | map('int') | list == range(1, corosync_nodes | length + 1) | list
    fail_msg: The hosts of a new cluster need corosync_nodeid 1, 2, 3 and so on, without gaps.
    quiet: true

- name: Create and start the cluster
  ansible.builtin.command:
    cmd: >-
      corosync-edit create {{ corosync_cluster | quote }} --start --keep-names {{ corosync_options }}
      {% for node in corosync_nodes %} --node {{ (node.name ~ '=' ~ node.addresses | join(',')) | quote }}{% endfor %}
  check_mode: false
  changed_when: true
