# Makes a package of what Packaging/rpm has put into the build folder.

# The program has no debugging symbols, and the examples are installed as they are.
%global debug_package %{nil}
%global _build_id_links none
%global __os_install_post /usr/lib/rpm/brp-compress
%global _binary_payload w6.xzdio
%global _docdir_fmt %%{NAME}
# A node needs no pkg-config just because the package has a file for it.
%global __requires_exclude pkg-config
%bcond_with library

Name: corosync-edit
Version: %{release_number}
Release: 1
Summary: Safely change the configuration of a live corosync cluster
License: Apache-2.0 AND Apache-2.0 WITH Swift-exception
%{?repository:URL: %{repository}}
Recommends: openssh-clients
Suggests: corosync

%description
Changes corosync.conf on all nodes of a running cluster with one command: one
value, a link, a node, the quorum device, or the whole file in an editor.
The new file is validated before it is written. If any node fails to load
it, all nodes roll back.

On machines without corosync, the program checks, compares, explains and draws
such files. The package also has libcorosync-conf, with which C programs read,
check and change them.

%install
cp -a root/. %{buildroot}

# The unit has work only after a start of the machine in the middle of a change.
# So it is enabled, but neither started nor stopped.
%post
if [ "$1" = 1 ]; then systemctl --quiet enable corosync-edit-guard.service || :; fi
systemd-tmpfiles --create corosync-edit.conf 2>/dev/null || :

# Where sbin is itself a link to bin, as on Fedora, a packaged link would conflict with the program.
%posttrans
[ /usr/sbin -ef /usr/bin ] || ln -sf ../bin/corosync-edit /usr/sbin/corosync-edit

%preun
if [ "$1" = 0 ]; then systemctl --quiet disable corosync-edit-guard.service || :; fi

%files
%license LICENSE LICENSES-LINKED
%doc README.md SECURITY.md CHANGELOG.md Documentation Examples Grammar
/usr/bin/corosync-edit
%ghost /usr/sbin/corosync-edit
/usr/lib/systemd/system/corosync-edit-guard.service
/usr/lib/tmpfiles.d/corosync-edit.conf
/usr/share/man/man8/*
/usr/share/bash-completion/completions/corosync-edit
/usr/share/fish/vendor_completions.d/corosync-edit.fish
/usr/share/zsh/site-functions/_corosync-edit
%if %{with library}
/usr/include/corosync_conf.h
/usr/lib64/libcorosync-conf.so*
/usr/lib64/pkgconfig/corosync-conf.pc
%endif
