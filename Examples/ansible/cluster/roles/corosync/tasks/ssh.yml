- name: Create the ssh directory
  ansible.builtin.file:
    path: "{{ corosync_ssh_dir }}"
    state: directory
    mode: "0700"

- name: Create the key of root
  ansible.builtin.command:
    cmd: ssh-keygen -q -t ed25519 -N '' -f {{ corosync_ssh_dir | quote }}/id_ed25519
    creates: "{{ corosync_ssh_dir }}/id_ed25519"

- name: Read the public keys of root and of the host
  ansible.builtin.command: cat {{ corosync_ssh_dir | quote }}/id_ed25519.pub /etc/ssh/ssh_host_ed25519_key.pub
  register: corosync_public_keys
  check_mode: false
  changed_when: false

# The blocks below would lose the keys of a missing host.
- name: Require all hosts
  ansible.builtin.assert:
    that: corosync_hosts is subset(ansible_play_batch)
    fail_msg: All hosts of {{ corosync_cluster }} must be reachable and in the play.
    quiet: true

- name: Authorize the keys of root
  ansible.builtin.blockinfile:
    path: "{{ corosync_ssh_dir }}/authorized_keys"
    create: true
    mode: "0600"
    marker: "# {mark} corosync hosts"
    block: |
      {% for host in corosync_hosts %}
      {{ hostvars[host].corosync_public_keys.stdout_lines[0] }}
      {% endfor %}

- name: Trust the keys of the hosts
  ansible.builtin.blockinfile:
    path: "{{ corosync_ssh_dir }}/known_hosts"
    create: true
    mode: "0600"
    marker: "# {mark} corosync hosts"
    block: |
      {% for host in corosync_hosts %}
      {{ ([host] + hostvars[host].corosync_addresses) | join(',') }} {{ hostvars[host].corosync_public_keys.stdout_lines[1] }}
      {% endfor %}
