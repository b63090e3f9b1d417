# Sets keys in the corosync.conf of many clusters. List one node of each cluster in the group "clusters".
# Documentation/ansible.md says how to install the module.
#
#   ansible-playbook -i inventory.yml corosync.yml --check --diff    shows what would change
#   ansible-playbook -i inventory.yml corosync.yml                   changes one cluster after the other
- name: Configure corosync clusters
  hosts: clusters
  serial: 1
  gather_facts: false
  become: true
  tasks:
    - name: Set the keys
      corosync_edit.cluster.config:
        settings: "{{ corosync_keys }}"
        restart: "{{ corosync_restart | default(false) }}"
      register: corosync

    - name: Name the nodes that wait for a restart
      ansible.builtin.debug:
        msg: "restart needed on {{ corosync.restart_needed | join(', ') }}; run with -e corosync_restart=true"
      when: corosync.restart_needed | default([], true) | length > 0
