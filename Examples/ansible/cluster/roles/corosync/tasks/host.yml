- name: Let the hosts log in to each other
  ansible.builtin.import_tasks: ssh.yml

- name: Query corosync
  ansible.builtin.command: corosync-edit status --format json
  register: corosync_status
  check_mode: false
  changed_when: false
  # A new host has no corosync.conf. There is no output at all if the program is missing.
  failed_when: not corosync_status.stdout | default("") and not corosync_status.stderr | default("")

- name: Record the name of the running cluster
  ansible.builtin.set_fact:
    corosync_running: "{{ corosync_report.clusterName | default('unnamed') if corosync_report.running | default(none) else '' }}"
  vars:
    corosync_report: "{{ corosync_status.stdout | default('{}', true) | from_json }}"

- name: Require that the host is in no other cluster
  ansible.builtin.assert:
    that: corosync_running in ['', 'debian', corosync_cluster]
    fail_msg: This host runs the cluster {{ corosync_running }}.
    quiet: true

- name: Stop the example cluster that the package of Debian starts
  ansible.builtin.systemd:
    name: corosync
    state: stopped
  when: corosync_running not in ['', corosync_cluster]

- name: Install the authkey
  ansible.builtin.copy:
    src: "{{ corosync_authkey }}"
    dest: /etc/corosync/authkey
    mode: "0400"
    force: false
  diff: false

- name: Create corosync.conf where the package has none
  ansible.builtin.copy:
    content: ""
    dest: /etc/corosync/corosync.conf
    mode: "0644"
    force: false

# The members come first, because a stopped host gets only the settings that they run.
- name: Deploy corosync.conf on the members
  corosync_edit.cluster.config: &deployment
    content: "{{ lookup('ansible.builtin.template', 'corosync.conf.j2') }}"
    in_steps: true
    restart: "{{ corosync_restart }}"
    ssh: "{{ corosync_ssh }}"
  when: corosync_running == corosync_cluster

- name: Deploy corosync.conf on the stopped hosts
  corosync_edit.cluster.config: *deployment
  when: corosync_running != corosync_cluster

- name: Start corosync
  ansible.builtin.systemd:
    name: corosync
    state: started
    enabled: true

- name: Wait until all nodes are members
  ansible.builtin.command:
    cmd: >-
      corosync-edit verify
      {% for node, target in corosync_ssh.items() %} --ssh {{ (node ~ '=' ~ target) | quote }}{% endfor %}
  register: corosync_verified
  until: corosync_verified.rc == 0
  retries: 12
  changed_when: false
