"""Starts and stops the services of a node, as systemd or an operator would."""

from __future__ import annotations

from .cluster import PACEMAKER, PMXCFS, Cluster, Partition, wait_until

RESOURCES_IN_CIB = 4


def complete_layout(cluster: Cluster) -> None:
    """Does what "lab up" leaves to do."""
    if cluster.layout.has_spare_machine:
        for node in cluster.running:
            cluster.lab("start", node)
        await_one_partition(cluster)
        start_pacemaker(cluster, cluster.running)
    if cluster.layout.is_last_node_stopped:
        cluster.on(cluster.running.pop(), "systemctl", "stop", "corosync")
        await_one_partition(cluster)
    start_devices(cluster)


def await_one_partition(cluster: Cluster) -> None:
    whole = Partition(frozenset(cluster.running), is_quorate=True)
    wait_until(
        lambda: all(cluster.partition(node) == whole for node in cluster.running),
        "the nodes don't form one quorate partition",
        pause=0.5,
    )


def start_pacemaker(cluster: Cluster, nodes: list[str]) -> None:
    if cluster.stack != PACEMAKER:
        return
    for node in nodes:
        cluster.on(node, "systemctl", "start", "pacemaker")

    def is_ready() -> bool:
        status = cluster.on("uno", "crm_mon", "--output-as=xml", check=False)
        is_online = all(f'name="{node}" id' in status for node in nodes)
        return is_online and status.count('role="Started" active="true"') >= RESOURCES_IN_CIB

    wait_until(is_ready, "Pacemaker has not started its resources", pause=1)


def start_devices(cluster: Cluster) -> None:
    """Starts corosync-qdevice if the file has a device, and waits for its vote."""
    nodes = [node for node in cluster.running if cluster.has_device(node)]
    for node in nodes:
        cluster.on(node, "systemctl", "start", "corosync-qdevice")
    wait_until(
        lambda: all(map(cluster.has_vote_of_device, nodes)), "the device does not vote", pause=0.5
    )


def start_added_node(cluster: Cluster) -> None:
    """Gives the spare machine the members' file, and lets it join."""
    node = cluster.nodes[-1]
    cluster.path(node, "etc/corosync.conf").write_text(cluster.file("uno"))
    cluster.lab("start", node)
    cluster.running.append(node)
    await_one_partition(cluster)
    start_pacemaker(cluster, [node])


def boot(cluster: Cluster, node: str) -> None:
    """Starts the services of a node that has lost power, in the order of their units.

    Pacemaker stays off: its start would also start a corosync that has exited.
    """
    cluster.on(node, "sh", "-c", "rm -rf /dev/shm/qb-*")
    cluster.lab("ssh", "start", node)
    if cluster.stack == PMXCFS:
        cluster.on(node, "systemctl", "start", "pve-cluster")
    # corosync exits if it meets a higher config_version, and corosync-qdevice with it.
    cluster.lab("start", node, check=False)
    cluster.start(node, ["corosync-edit", "guard"], cluster.path(node, "log/guard"))
    if cluster.has_device(node):
        cluster.on(node, "systemctl", "start", "corosync-qdevice", check=False)
