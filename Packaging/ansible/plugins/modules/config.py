"""The Ansible module corosync_edit.cluster.config; corosync-edit makes all decisions."""

from __future__ import annotations

import json
from typing import Any, NamedTuple

from ansible.module_utils.basic import AnsibleModule

DOCUMENTATION = r"""
module: config
short_description: Change the configuration of a running corosync cluster
description:
  - Run this module on one node of each cluster. It calls corosync-edit there, which changes the
    file of all nodes and checks that they run it. If they don't, the old file is restored.
  - Supports check mode and diff mode.
author: The authors of corosync-edit
requirements: [corosync-edit, python >= 3.7]
options:
  content:
    description:
      - The whole corosync.conf. It replaces all changes that were made in another way.
      - Leave config_version out; one that is there is ignored.
    type: str
  settings:
    description:
      - Values by the paths of their keys, such as C(totem.token). All other keys stay.
      - YAML's C(on), C(off), C(yes) and C(no) are written in the words that the key takes.
      - A key with the value C(null) is removed, in a second change.
      - Give the task C(no_log) if a value is secret.
    type: dict
  restart:
    description:
      - Restart corosync, one node after the other, if a value takes effect only at a start.
      - This includes values from earlier runs.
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
  executable:
    description: The name or path of the program on the node.
    type: str
    default: corosync-edit
"""

EXAMPLES = r"""
- name: Make the cluster run the template
  corosync_edit.cluster.config:
    content: "{{ lookup('ansible.builtin.template', 'corosync.conf.j2') }}"

- name: Set single keys, and restart corosync if one of them needs that
  corosync_edit.cluster.config:
    settings:
      totem.token: 5000
      logging.debug: off
      totem.join: null
    restart: true
"""

RETURN = r"""
restart_needed:
  description:
    - The nodes on which a value waits for a restart of corosync. Every run returns them until
      they are restarted.
    - In check mode, the nodes that would be left after a real run.
    - It is C(null) if the cluster can't be asked.
  returned: success
  type: list
  elements: str
reports:
  description: The result of each change and restart, as corosync-edit-json(8) describes it.
  returned: always
  type: list
  elements: dict
"""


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
        self.reports: list[dict[str, Any]] = []

    @property
    def changed(self) -> bool:
        """True if a call has changed the cluster, or would do so outside of check mode."""
        untouched = (None, "unchanged", "refused", "failed")
        return any(report.get("result") not in untouched for report in self.reports)

    def ask(self, command: str, *words: str, text: str | None = None) -> Answer:
        """Runs a command with a text as its input."""
        status, output, errors = self.module.run_command(
            [self.path, command, "--format", "json", *words],
            data=text,
            binary_data=True,
            expand_user_and_vars=False,
        )
        return Answer(status, json.loads(output or "{}"), errors.strip())

    def change(self, command: str, *words: str, text: str | None = None) -> None:
        """Runs a command that changes the cluster; the task fails if the command does."""
        mode = "--dry-run" if self.module.check_mode else "--yes"
        answer = self.ask(command, mode, *words, text=text)
        self.reports.append(answer.report)
        if answer.status != 0:
            self.module.fail_json(
                msg=answer.errors, rc=answer.status, changed=self.changed, reports=self.reports
            )
        for warning in answer.report.get("warnings", []):
            self.module.warn(warning)

    def restart_needed(self) -> list[str] | None:
        """The nodes that wait for a restart, or would after the changes of check mode."""
        answer = self.ask("verify")
        waiting = answer.report.get("restartNeeded")
        if waiting is None:
            self.module.warn(f"corosync can't be asked what it runs: {answer.errors}")
            return None
        for node in answer.report["notAsked"]:
            self.module.warn(f"{node} can't be asked if it needs a restart")
        for report in self.reports if self.module.check_mode else []:
            planned = report.get("plan", {}).get("restart") or {"nodes": []}
            waiting += [node.get("name") or f"nodeid {node['nodeid']}" for node in planned["nodes"]]
        return [] if self.module.check_mode and self.module.params["restart"] else unique(waiting)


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
    forced = [f"--force={check}" for check in params["force"]]
    options = [*forced, "--in-steps"] if params["in_steps"] else forced
    given = [assignment(path, value) for path, value in settings.items() if value is not None]
    removed = [path for path, value in settings.items() if value is None]

    if params["content"] is not None:
        program.change("apply", *options, "--owned", "-", text=params["content"])
    if given:
        program.change("set", *options, "--booleans", "--", *given)
    if removed:
        program.change("unset", *options, "--", *removed)
    if params["restart"]:
        program.change("restart", *forced, "--if-needed")

    lines = [line for report in program.reports for line in report.get("lines", [])]
    module.exit_json(
        changed=program.changed,
        restart_needed=program.restart_needed(),
        reports=program.reports,
        diff={"prepared": "\n".join(lines)},
    )


if __name__ == "__main__":
    main()
