# Makes the clusters match the inventory: creates them, adds and removes nodes, and deploys the template.
# Documentation/ansible.md lists the requirements.
#
#   ansible-playbook -i inventory.yml site.yml --check --diff
#   ansible-playbook -i inventory.yml site.yml
- name: Manage corosync clusters
  hosts: corosync
  gather_facts: false
  become: true
  roles:
    - corosync
