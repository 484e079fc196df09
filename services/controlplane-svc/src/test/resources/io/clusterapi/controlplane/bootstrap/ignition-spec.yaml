format: ignition
verbosity: 5
preKubeadmCommands: [echo before]
postKubeadmCommands: [echo after]
files:
- {path: /etc/chart, owner: "core:500", permissions: "0640", content: '{{ .Values["a"] }}'}
- {path: /etc/binary, encoding: base64, content: "aGVs\nbG8="}
- {path: /etc/environment, append: true, content: A=1}
- {path: /etc/replaced, content: first}
users:
- {name: core, groups: "docker,wheel", sudo: ALL=(ALL) ALL, lockPassword: false, sshAuthorizedKeys: [key-1]}
ntp: {enabled: true, servers: [time.example.com]}
diskSetup:
  partitions: [{device: /dev/sdb, layout: true, overwrite: true}]
  filesystems: [{device: /dev/sdb1, filesystem: ext4, label: etcd_disk, extraOpts: [-E, a, -E, b]}]
mounts: [[etcd_disk, /var/lib/etcd-disk, noatime]]
ignition:
  containerLinuxConfig:
    strict: true
    additionalConfig: |
      ignition:
        config:
          append: [{source: "https://example.com/more.ign"}]
        timeouts: {http_total: 60}
        security:
          tls:
            certificate_authorities: [{source: "data:,ca"}]
      storage:
        disks:
        - {device: /dev/sdb, partitions: [{number: 1, label: etcd, size: 10GiB}]}
        raid: [{name: data, level: raid1, devices: [/dev/sdc, /dev/sdd]}]
        directories: [{path: /opt/bin/, mode: 0755}]
        links: [{path: /etc/link, target: /etc/chart}]
        files:
        - {path: /etc/replaced, mode: 0600, contents: {inline: second}}
        - {path: /etc/chart, mode: 0640, append: true, contents: {inline: more}}
        - {path: /opt/tool, mode: 0755, contents: {remote: {url: "https://example.com/t.gz", compression: gzip}}}
      systemd:
        units:
        - name: kubeadm.service
          dropins: [{name: 10-first.conf, contents: "[Unit]\nAfter=containerd.service\n"}]
        - {name: locksmithd.service, mask: true}
      networkd:
        units: [{name: 10-eth.network, contents: "[Match]\nName=eth0\n"}]
      passwd:
        users: [{name: core, ssh_authorized_keys: [key-1, key-2]}]
        groups: [{name: docker, gid: 233}]
      docker: {flags: [--debug]}
      update: {group: stable}
