# Renders CLUSTER.HOST.corosync.conf for every host into corosync_render_dir, without contacting a node.
# lint-change runs this. For your own repository, adapt the hosts and the three variables.
- name: Render corosync.conf
  hosts: corosync
  gather_facts: false
  vars:
    render_role: corosync
    render_template: roles/corosync/templates/corosync.conf.j2
    render_cluster: "{{ corosync_cluster }}"
  tasks:
    - name: Load the role's variables, but run none of its tasks
      ansible.builtin.import_role:
        name: "{{ render_role }}"
      when: false

    - name: Render the template for each host
      ansible.builtin.template:
        src: "{{ render_template }}"
        dest: "{{ corosync_render_dir }}/{{ render_cluster }}.{{ inventory_hostname }}.corosync.conf"
        mode: "0600"
      delegate_to: localhost
      vars:
        ansible_become: false
        ansible_connection: local
        ansible_python_interpreter: "{{ ansible_playbook_python }}"
