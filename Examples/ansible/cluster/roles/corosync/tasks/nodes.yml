- name: List the nodes
  ansible.builtin.command: corosync-edit node list --format json
  register: corosync_list
  check_mode: false
  changed_when: false

# A failed node would block the other changes, so this comes first.
- name: Stop and remove the nodes that have left the inventory
  ansible.builtin.command:
    cmd: >-
      corosync-edit node remove {{ corosync_leaving | map(attribute='name') | map('quote') | join(' ') }} --with-files
      {{ '--stop' if corosync_leaving | selectattr('joined') | list else '' }} {{ corosync_options }}
  vars:
    corosync_leaving: "{{ (corosync_list.stdout | from_json).nodes | rejectattr('name', 'in', corosync_hosts) | list }}"
  when: corosync_leaving | length > 0
  register: corosync_removed
  check_mode: false
  changed_when: true

- name: Add and start the new nodes
  ansible.builtin.command:
    cmd: >-
      corosync-edit node add {{ item.name | quote }} --nodeid {{ item.nodeid | int }}
      --start --if-needed --keep-names {{ corosync_options }}
      {% for address in item.addresses %} --addr {{ loop.index0 }}={{ address | quote }}{% endfor %}
  loop: "{{ corosync_nodes | rejectattr('configured') | list }}"
  loop_control:
    label: "{{ item.name }}"
  register: corosync_added
  check_mode: false
  changed_when: true
