# Gives every host its keys and corosync.conf, and starts corosync: on the first day, for a change, and
# after a host was offline or reinstalled. Documentation/ansible.md lists the requirements.
#
#   corosync-keygen -k authkey && ansible-vault encrypt authkey     once
#   ansible-playbook -i inventory.yml every-host.yml --ask-vault-pass
- name: Configure every corosync host
  hosts: corosync
  gather_facts: false
  become: true
  tasks:
    - name: Configure the host
      ansible.builtin.import_role:
        name: corosync
        tasks_from: host.yml
