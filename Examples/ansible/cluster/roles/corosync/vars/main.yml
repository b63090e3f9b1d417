corosync_hosts: "{{ groups[corosync_cluster] }}"

# What the hosts of this cluster have reported, by nodeid; see tasks/main.yml.
corosync_nodes: >-
  {{ corosync_hosts | map('extract', hostvars, 'corosync_node') | sort(attribute='nodeid') }}
corosync_is_new: "{{ corosync_nodes | selectattr('configured') | list | length == 0 }}"

# The hosts that can change the cluster; the first one does it for all.
corosync_candidates: >-
  {{ (corosync_nodes if corosync_is_new else corosync_nodes | selectattr('configured') | selectattr('quorate'))
     | map(attribute='name') | list }}

corosync_options: >-
  --format json {{ '--dry-run' if ansible_check_mode else '--yes' }}
  {% for node, target in corosync_ssh.items() %} --ssh {{ (node ~ '=' ~ target) | quote }}{% endfor %}
