import Testing

@testable import CorosyncSafeEdit

/// The guests of the node that leaves, and what is left for the user afterwards.
extension SeparationFactsTests {
  private static let machine = "/etc/pve/nodes/tres/qemu-server/100.conf"
  private static let container = "/etc/pve/nodes/tres/lxc/100.conf"
  private static let storageFile = "/etc/pve/storage.cfg"

  /// Definitions of the storage `s`; `isShared` is true if it is shared, and the cluster keeps it.
  private static let storages: [(text: String, isShared: Bool)] = [
    ("nfs: s", true), ("cifs: s", true), ("cephfs: s", true), ("rbd: s", true), ("zfs: s", true),
    ("iscsi: s", true), ("iscsidirect: s", true), ("glusterfs: s", true), ("drbd: s", true),
    ("lvm: s\n\tshared 1", true), ("dir: s\n\tshared 1", true), ("nfs: s\n\tdisable", true),
    ("nfs: s\n\tnodes uno,dos", true), ("nfs: s\n\tnodes dos,tres", true),
    ("nfs: s\n\tnodes tres", false), ("lvm: s\n\tshared 1\n\tnodes tres", false),
    ("dir: s", false), ("lvm: s\n\tshared 0", false), ("lvmthin: s", false), ("zfspool: s", false),
    ("btrfs: s", false), ("nvmeof: s", true), ("future: s", true), ("future: s\n\tshared 0", true),
    ("future: s\n\tnodes tres", false),
  ]

  /// Guest files, with the volume that they have on the storage `s`.
  static let guestFiles: [(String, String, String?)] = [
    (machine, "scsi0: s:vm-100-disk-0,size=32G", "s:vm-100-disk-0"),
    (machine, "virtio15: cache=none,file=s:100/a.qcow2", "s:100/a.qcow2"),
    (machine, "sata0:s:base-9-disk-0/vm-100-disk-0 \r\n", "s:base-9-disk-0/vm-100-disk-0"),
    (machine, "unused3: s:a", "s:a"), (machine, "efidisk0: s:a,efitype=4m", "s:a"),
    (machine, "tpmstate0: s:a,version=v2.0", "s:a"),
    (machine, "scsi0: local:a\n\n[monday]\nscsi0: s:a\n\n[friday]\nscsi0: s:a", "s:a"),
    (machine, "[monday]\nvmstate: s:vm-100-state-monday", "s:vm-100-state-monday"),
    (machine, "[PENDING]\nide0: s:a", "s:a"),
    (machine, "ide2: s:vm-100-cloudinit,media=cdrom", "s:vm-100-cloudinit"),
    (machine, "cicustom: user=local:snippets/a,meta=s:snippets/b", "s:snippets/b"),
    (machine, "scsi1: /dev/group/data,size=1T", "/dev/group/data"),
    (machine, "scsi1: /dev/mapper/group-my--data", "/dev/mapper/group-my--data"),
    (machine, "scsi1: /dev/disk/by-id/dm-name-group-a", "/dev/disk/by-id/dm-name-group-a"),
    (machine, "scsi1: /dev/mapper/group--two-data\nscsi2: /dev/mapper/group", nil),
    (container, "lxc.mount.entry = /mnt/pve/s a:b none bind", "/mnt/pve/s"),
    (container, "lxc.mount.entry=/mnt/pve/s/a a none bind", "/mnt/pve/s/a"),
    (machine, "scsi1: /dev/disk/by-path/pci-0000:00:1f.2-ata-1\nhostpci0: 0000:01:00", nil),
    (machine, "ide2: s:iso/debian.iso,media=cdrom\nide3: none,media=cdrom", nil),
    (machine, "#scsi0: s:a\ndescription: s:a\nscsi0: local:a,serial=s:a\nscsi1:\nsata0: =,", nil),
    (machine, "nvme0: s:a,size=1G", "s:a"), (container, "cache: size=1G,source=s:a", "s:a"),
    (machine, "nvme0: local:a\n#nvme1: s:a\ncipassword: s:a\nnet0: virtio=s:24:11\ntags: x:a", nil),
    (container, "rootfs: s:subvol-100-disk-0,size=8G", "s:subvol-100-disk-0"),
    (container, "mp0: mp=/data,volume=s:a", "s:a"), (container, "unused0: s:a", "s:a"),
    (container, "rootfs: local:a\n[monday]\nmp1: s:a,mp=/data", "s:a"),
    (container, "mp0: /mnt/pve/s/media,mp=/media", "/mnt/pve/s/media"),
    (container, "mp0: /\0/..//\0,mp=/a", nil),
    (container, "lxc.mount.entry: /mnt/pve/s media none bind", "/mnt/pve/s"),
    (container, "mp0: /mnt/pve/s2,mp=/mnt/pve/s\ndev0: /dev/ttyUSB0,mode=0660", nil),
  ]

  @Test(arguments: guestFiles)
  func aVolumeOnSharedStorageRefuses(path: String, text: String, volume: String?) throws {
    let guest = path == Self.machine ? "VM 100" : "CT 100"
    let refusal = volume.map { ["\(guest) has \($0) on the cluster's shared storage"] } ?? []
    for (storage, isShared) in Self.storages {
      let found = try facts(with: [path: text, Self.storageFile: storage + "\n\tvgname group"])
      let messages = found.objections(leaving: ["uno", "dos"], isWritable: true)
        .filter { $0.id == "guest-volumes" }.map(\.message)
      #expect(messages == (isShared ? refusal : []), "\(storage)")
      #expect(found.guests?.flatMap(\.unknown) == [])
      #expect(found.objections(leaving: [], isWritable: true) == [])
    }
  }

  @Test(
    arguments: [
      (machine, "scsi1: /dev/disk/by-id/wwn-1,shared=1,size=1G", ["/dev/disk/by-id/wwn-1"]),
      (container, "mp0: /srv/gluster,mp=/srv,shared=on\nrootfs: local:a", ["/srv/gluster"]),
      (machine, "scsi0: local:a\n[monday]\nscsi0: local:a,shared=1", ["local:a"]),
      (machine, "scsi1: /dev/sdb,shared=0\nide2: local:iso/a.iso,shared=1", []),
      (machine, "virtiofs0: everywhere,cache=always", ["/srv/all"]),
      (machine, "virtiofs1: cache=never,dirid=onNAS", ["/mnt/pve/s/a"]),
      (machine, "virtiofs0: own\nvirtiofs1: elsewhere\nvirtiofs2: unknown", []),
      (machine, "scsi1: /dev/mapper/san--vg-data", ["/dev/mapper/san--vg-data"]),
    ] as [(String, String, [String])])
  func sharedDataOutsideOfStoragesRefuses(path: String, text: String, volumes: [String]) throws {
    let mappings = """
      everywhere
      \tmap node=tres,path=/srv/all
      \tmap path=/srv/other,node=uno

      onNAS
      \tmap node=tres,path=/mnt/pve/s/a

      own
      \tdescription map node=uno
      \tmap node=tres,path=/srv/own

      elsewhere
      \tmap node=uno,path=/mnt/pve/s/b
      """
    let found = try facts(with: [
      path: text, "/etc/pve/mapping/directory.cfg": mappings,
      Self.storageFile: "nfs: s\n\tnodes uno\nlvm: san\n\tvgname san-vg\n\tshared 1\n\tnodes uno",
    ])
    #expect(found.guests?.flatMap(\.shared) == volumes)
    let ids = found.objections(leaving: ["uno"], isWritable: true).map(\.id)
    #expect(ids == (volumes.isEmpty ? [] : ["guest-volumes"]))
  }

  @Test func anISOImageIsOnlyNotedAndAnUnknownStorageRefuses() throws {
    let found = try facts(with: [
      Self.machine: "ide2: s:iso/a.iso,media=cdrom\nunused0: gone:a",
      "/etc/pve/nodes/uno/lxc/101.conf": "rootfs: s:a", Self.storageFile: "nfs: s\n\tnodes uno",
    ])
    let objections = found.objections(leaving: ["uno"], isWritable: true)
    #expect(objections.map(\.id) == ["volumes-unknown"] && objections[0].message.contains("gone:a"))
    #expect(found.objections(leaving: [], isWritable: true) == [])
    let notes = found.guests?.flatMap { $0.notes + $0.warnings } ?? []
    #expect(notes.count == 2 && notes[0].contains("s:iso/a.iso") && notes[1].contains("gone:a"))
  }

  @Test func aGuestFileThatCannotBeReadRefuses() throws {
    let found = try objections(with: ["\(Self.machine)/x": ""])
    #expect(found.map(\.id) == ["workloads-unknown"] && found[0].message.contains(Self.machine))
  }

  private func remains(
    with files: [String: String], formerName: String? = nil, others: [String] = []
  ) throws -> [String] {
    SeparationRemains(
      name: "tres", formerName: formerName, others: others, isClusterSeen: !others.isEmpty,
      facts: try facts(with: files)
    ).warnings.map { "\($0.message); \($0.advice)" }
  }

  @Test func theClosingListHasAllThatIsStillShared() throws {
    let jobs = ["vzdump --all 1", "vzdump 1 --node tres", "vzdump 2 --node uno", "#vzdump 3"]
    let files = [
      Self.machine: "scsi0: s:a", Self.storageFile: "nfs: s",
      "/etc/pve/vzdump.cron": "# cluster wide vzdump cron schedule\n"
        + jobs.map { "0 2 * * * root \($0)\n" }.joined(),
      "/etc/pve/sdn/zones.cfg": "vxlan: lan\n\nsimple: dmz\n\tnodes uno",
    ]
    let text = try remains(with: files, others: ["uno"]).joined(separator: "\n")
    for part in ["VM 100 has s:a", "storage s (nfs)", "2 backup jobs", "zones lan,", "keep that"] {
      #expect(text.contains(part))
    }
    #expect(!text.contains("remove what"))
  }

  /// After `node rename`, nothing shows any more that uno was this machine.
  @Test(arguments: ["uno", nil])
  func aDirectoryThatMayHaveOwnGuestsIsNeeded(formerName: String?) throws {
    let lines = try remains(with: ["/etc/pve/nodes/uno/lxc/7.conf": ""], formerName: formerName)
    let line = try #require(lines.first)
    #expect(lines.count == 1 && line.contains("CT 7") && !line.contains("remove"))
    #expect(line.contains("mv /etc/pve/nodes/uno/lxc/*.conf") == (formerName != nil))
  }
}
