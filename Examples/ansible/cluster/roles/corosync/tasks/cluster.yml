- name: Create the cluster
  ansible.builtin.import_tasks: create.yml
  when: corosync_is_new

- name: Add and remove nodes
  ansible.builtin.import_tasks: nodes.yml
  when: not corosync_is_new

- name: Deploy corosync.conf
  corosync_edit.cluster.config:
    content: "{{ lookup('ansible.builtin.template', 'corosync.conf.j2') }}"
    in_steps: true
    restart: "{{ corosync_restart }}"
    ssh: "{{ corosync_ssh }}"
  register: corosync_config
  # In check mode the nodes are still the old ones, so the template does not fit them.
  when: not (ansible_check_mode and (corosync_is_new or corosync_added is changed or corosync_removed is changed))

- name: Require that all nodes are members
  ansible.builtin.assert:
    that: corosync_config.not_joined == []
    fail_msg: "Not joined: {{ corosync_config.not_joined }}. Run on a member: corosync-edit doctor"
    quiet: true
  when: corosync_config is not skipped
