namespace: corosync_edit
name: cluster
version: 0.1.0
readme: README.md
authors: [The authors of corosync-edit]
description: Changes the configuration of running corosync clusters safely, with corosync-edit.
license: [Apache-2.0]
tags: [linux, cluster, corosync]
