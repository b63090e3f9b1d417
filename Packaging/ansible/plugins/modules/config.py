"""The Ansible module corosync_edit.cluster.config; corosync-edit makes all decisions."""

from __future__ import annotations

import json
import re
import tempfile
from itertools import groupby
from typing import Any, NamedTuple

from ansible.module_utils.basic import AnsibleModule

DOCUMENTATION = r"""
module: config
short_description: Change the configuration of a running corosync cluster
description:
  - Run this module on one node of each cluster. It calls corosync-edit there, which applies and
    verifies the change on all nodes, and rolls it back if any node fails.
  - If the play targets several nodes of a cluster, set C(run_once) or a C(throttle) of 1.
    With I(in_steps) or I(restart) that is optional, because the nodes take turns.
  - The nodes need passwordless root ssh access to each other. Ansible's own
    connection settings don't apply to that; see I(ssh).
  - The module does not create clusters or start nodes. A node that I(content) adds is returned in
    C(not_joined), and C(tasks) says how to start it.
  - Where corosync is stopped, only that host's file is written. If the quorate partition runs the
    requested settings, the host gets its file, with its config_version. If it runs other settings,
    the task fails.
  - Supports check mode and diff mode.
author: The authors of corosync-edit
requirements: [corosync-edit, python >= 3.7]
options:
  content:
    description:
      - The complete corosync.conf. Changes made by other means are overwritten.
      - The value of config_version is ignored, and the key may be left out.
    type: str
  settings:
    description:
      - A mapping of key paths, such as C(totem.token), to values. Other keys are left alone.
      - YAML's C(on), C(off), C(yes) and C(no) are converted to the spelling that the key expects.
      - A key with the value C(null) is removed, in the same change.
      - Set C(no_log) on the task if a value is secret.
    type: dict
  restart:
    description:
      - Do a rolling restart of corosync if a value takes effect only at startup.
      - This includes restarts that are pending from earlier runs.
      - With I(content), it is ignored on a host whose corosync is stopped.
      - All nodes are stopped together if nodes with the old and the new value can't form a cluster.
    type: bool
    default: false
  in_steps:
    description: Make a change that a reload refuses, such as new addresses, in several steps.
    type: bool
    default: false
  force:
    description: The checks to override, by the names that a refusal prints.
    type: list
    elements: str
    default: []
  ssh:
    description:
      - How this node reaches the others, as C([user@]host[:port]) by node name or nodeid.
      - The default is a node's name in corosync.conf, then its addresses.
      - Keys and other ssh options come from the ssh configuration of root on this node.
    type: dict
    default: {}
  timeout:
    description: How long to wait for the cluster to load a file, in seconds. Defaults to 30.
    type: int
  executable:
    description: The name or path of the program on the node.
    type: str
    default: corosync-edit
"""

EXAMPLES = r"""
- name: Make the cluster run the template
  corosync_edit.cluster.config:
    content: "{{ lookup('ansible.builtin.template', 'corosync.conf.j2') }}"

- name: Set individual keys, and restart corosync if required
  corosync_edit.cluster.config:
    settings:
      totem.token: 5000
      logging.debug: false
      totem.join: null
    restart: true
    ssh:
      dos: root@192.0.2.12:2222
  run_once: true
"""

RETURN = r"""
restart_needed:
  description:
    - The nodes with a pending restart of corosync. Every run returns them until they are
      restarted.
    - In check mode, the nodes that would be left after a real run.
    - It is C(null) if the cluster can't be queried.
  returned: success
  type: list
  elements: str
not_joined:
  description:
    - The nodes in corosync.conf that are not members. Further changes are refused until they join.
    - In check mode, the nodes that would be left after a real run.
    - It is C(null) if the cluster can't be queried.
  returned: success
  type: list
  elements: str
tasks:
  description:
    - The work that the changes of this run leave to you, such as starting an added node.
    - A run that changes nothing returns none. They are also printed as warnings.
  returned: success
  type: list
  elements: dict
  contains:
    isPrerequisite:
      description:
        - True if the task should be done before the change, which check mode shows in time.
        - A prerequisite that all nodes are seen to meet is not listed.
      type: bool
    place:
      description: Where or for which node the task is done; it may be empty.
      type: str
    text:
      description: What to do, with the command if there is one.
      type: str
reports:
  description: The result of each change and restart, as corosync-edit-json(8) describes it.
  returned: always
  type: list
  elements: dict
"""

SSH_HINT = (
    "hint: the nodes need ssh access to each other; "
    "the option \"ssh: {NODE: 'USER@HOST:PORT'}\" sets the address of one"
)

# The program's options and the module's; group 1 is the word before them.
OPTIONS_IN_ADVICE = [
    (r"--in-steps", "in_steps: true"),
    (r"--restart", "restart: true"),
    (r"--force ([a-z][\w-]*)", r"force: [\2]"),
]

# One --ssh option; the groups are the node and its address.
SSH_OPTION = r" --ssh '?([^\s=']+)=([^\s';]+)'?"


class Answer(NamedTuple):
    """The end of one call of the program."""

    status: int
    report: dict[str, Any]
    errors: str


class Program:
    """Calls corosync-edit, and keeps the reports of its changes."""

    def __init__(self, module: AnsibleModule) -> None:
        self.module = module
        self.path: str = module.get_bin_path(module.params["executable"], required=True)
        self.ssh = [f"--ssh={node}={target}" for node, target in module.params["ssh"].items()]
        self.reports: list[dict[str, Any]] = []

    @property
    def changed(self) -> bool:
        """True if a call has changed the cluster, or would do so outside of check mode."""
        untouched = (None, "unchanged", "refused", "failed")
        restarts = [report["job"] for report in self.reports if "job" in report]
        return any(report.get("result") not in untouched for report in self.reports + restarts)

    def ask(self, command: str, *words: str, text: str | None = None) -> Answer:
        """Runs a command with a text as its input."""
        status, output, errors = self.module.run_command(
            [self.path, *command.split(), "--format", "json", *words],
            data=text,
            binary_data=True,
            expand_user_and_vars=False,
        )
        return Answer(status, json.loads(output or "{}"), errors.strip())

    def change(self, command: str, *words: str, text: str | None = None) -> None:
        """Runs a command that changes the cluster; the task fails if the command does."""
        mode = "--dry-run" if self.module.check_mode else "--yes"
        answer = self.ask(command, mode, *self.ssh, *words, text=text)
        self.reports.append(answer.report)
        if answer.status != 0:
            self.fail(answer.errors, answer.status)
        for report in (answer.report, answer.report.get("job", {})):
            for warning in report.get("warnings", []):
                self.module.warn(in_module_terms(warning))

    def fail(self, errors: str, status: int) -> None:
        """Ends the task."""
        changed = self.changed and not self.module.check_mode
        self.module.fail_json(
            msg=in_module_terms(errors), rc=status, changed=changed, reports=self.reports
        )

    def restart_needed(self, verified: Answer) -> list[str] | None:
        """The nodes that wait for a restart, or would after the changes of check mode."""
        waiting = verified.report.get("restartNeeded")
        if waiting is None:
            if not self.is_stopped:
                self.module.warn(f"cannot query the running configuration: {verified.errors}")
            return None
        for report in self.dry_runs:
            planned = report.get("plan", {}).get("restart") or {"nodes": []}
            waiting += [label(node) for node in planned["nodes"]]
        return [] if self.module.check_mode and self.module.params["restart"] else unique(waiting)

    def not_joined(self) -> list[str] | None:
        """The names of the nodes that are not members, or would not be."""
        current = self.ask("node list").report
        if not current or "reason" in current:
            return None
        members = [node.get("nodeid") for node in current["nodes"] if node.get("joined")]
        nodes = self.planned_nodes() or current["nodes"]
        return [label(node) for node in nodes if node.get("nodeid") not in members]

    def planned_nodes(self) -> list[dict[str, Any]]:
        """The nodes of the content that check mode did not write; empty if there is none."""
        content = self.module.params["content"]
        if content is None or not self.dry_runs:
            return []
        with tempfile.NamedTemporaryFile() as file:
            file.write(content.encode(errors="surrogateescape"))
            file.flush()
            return list(self.ask("node list", "--file", file.name).report.get("nodes", []))

    @property
    def tasks(self) -> list[dict[str, Any]]:
        """The work that the changes leave to the user."""
        previews = [report.get("preview", {}) for report in self.reports]
        return [task for preview in previews for task in preview.get("tasks", [])]

    @property
    def dry_runs(self) -> list[dict[str, Any]]:
        """The reports of the changes that a real run would make."""
        return [report for report in self.reports if report.get("result") == "dry-run"]

    @property
    def is_stopped(self) -> bool:
        """True if the changes have found no running corosync on this host."""
        return bool(self.reports) and not any(report.get("members") for report in self.reports)


def task_lines(tasks: list[dict[str, Any]]) -> list[str]:
    """The tasks as the program's plan has them, one line for each heading."""
    lines = []
    for (is_first, place), group in groupby(tasks, lambda t: (t["isPrerequisite"], t["place"])):
        heading = f"{'to do first' if is_first else 'to do'} {place}".strip()
        lines.append(f"{heading}: {'; '.join(task['text'] for task in group)}")
    return lines


def in_module_terms(text: str) -> str:
    """Names the module's options in a message; whole command lines keep theirs."""
    # The recipe for a change by hand has the whole file, which does not belong in Ansible's log.
    text = re.sub(r"(?ms)^without ssh:.*", SSH_HINT, text)
    text = re.sub(r"(?m)^  hint: .* without ssh, add --verbose$", SSH_HINT, text)
    for pattern, option in OPTIONS_IN_ADVICE:
        text = re.sub(rf"(add|override:) {pattern}", rf'\1 "{option}"', text)
    return re.sub(rf"(add|address:)(?:{SSH_OPTION})+", as_ssh_mapping, text)


def as_ssh_mapping(advice: re.Match[str]) -> str:
    """Replaces a run of --ssh options with the module's single option."""
    targets = [f"{node}: '{target}'" for node, target in re.findall(SSH_OPTION, advice[0])]
    return f'{advice[1]} "ssh: {{{", ".join(targets)}}}"'


def label(node: dict[str, Any]) -> str:
    """The name of a node in a report."""
    return str(node.get("name") or f"nodeid {node.get('nodeid')}")


def unique(names: list[str]) -> list[str]:
    """The names in their order, without repetitions."""
    return list(dict.fromkeys(names))


def assignment(path: str, value: object) -> str:
    """An argument of "set"."""
    return f"{path}={json.dumps(value) if isinstance(value, bool) else value}"


def main() -> None:
    """Runs the task."""
    module = AnsibleModule(
        argument_spec={
            "content": {"type": "str", "no_log": True},
            "settings": {"type": "dict"},
            "restart": {"type": "bool", "default": False},
            "in_steps": {"type": "bool", "default": False},
            "force": {"type": "list", "elements": "str", "default": []},
            "ssh": {"type": "dict", "default": {}},
            "timeout": {"type": "int"},
            "executable": {"type": "str", "default": "corosync-edit"},
        },
        mutually_exclusive=[("content", "settings")],
        supports_check_mode=True,
    )
    params, program = module.params, Program(module)
    settings = params["settings"] or {}
    for path, value in settings.items():
        if isinstance(value, (dict, list)):
            module.fail_json(msg=f"settings: {path} needs one value, as in totem.token: 5000")
    common = [f"--force={check}" for check in params["force"]]
    if params["timeout"] is not None:
        common.append(f"--timeout={params['timeout']}")
    flags = {"in_steps": "--in-steps", "restart": "--restart"}
    options = common + [flag for name, flag in flags.items() if params[name]]
    given = [assignment(path, value) for path, value in settings.items() if value is not None]
    removed = [path for path, value in settings.items() if value is None]

    if params["content"] is not None:
        program.change("apply", *options, "--owned", "-", text=params["content"])
    if given:
        unset = [f"--unset={path}" for path in removed]
        program.change("set", *options, *unset, "--booleans", "--", *given)
    elif removed:
        program.change("unset", *options, "--", *removed)
    if params["restart"] and not program.reports:
        program.change("restart", *common, "--if-needed")

    for line in task_lines(program.tasks):
        module.warn(line)
    verified = program.ask("verify", *program.ssh)
    for failure in verified.report.get("failures", []):
        module.warn(in_module_terms(failure))

    lines = [line for report in program.reports for line in report.get("lines", [])]
    module.exit_json(
        changed=program.changed,
        restart_needed=program.restart_needed(verified),
        not_joined=program.not_joined(),
        tasks=program.tasks,
        reports=program.reports,
        diff={"prepared": "\n".join(lines)},
    )


if __name__ == "__main__":
    main()
