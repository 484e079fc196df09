# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Simulator:
  capi.simulator.host: Address it listens on.
  capi.simulator.port: Port of the clouds' APIs; 0 takes a free one.
  capi.simulator.owner-only:
    default: '`false`'
    meaning: Whether that port serves only root and the simulator's own user. It needs Linux. An installation sets it.
  capi.simulator.data: Its data; one simulator at a time.
  capi.simulator.load-balancer.addresses:
    default: '`127.64.0.0/10`; `shared` where only 127.0.0.1 answers, as on macOS'
    meaning: 'Block in which each load balancer gets an address; `shared`: all have 127.0.0.1 and differ by port.'
  capi.simulator.<cloud>.delay.<what>: 'How long the cloud takes: aws `instance`, `termination`, `nat-gateway`, `load-balancer` (also for EKS); azure `network`, `machine` (also for each step of AKS); vsphere `clone`, `guest` (from power-on to its addresses), `task`; maas `deploy`, `release`.'
  capi.simulator.aws.terminated-visible: How long terminated instances and deleted NAT gateways can still be described.
  capi.simulator.aws.quota.<type>:
    default: none, but `subnet` and `route-table` 200 per network, `security-group-rule` 60 per group and direction
    meaning: Limit per account and region, types as in the ledger.
  capi.simulator.azure.rate-limits:
    default: '`false`'
    meaning: Whether each virtual machine, scale set and instance has its own rate limits.
  capi.simulator.vsphere.user:
    default: '`administrator@vsphere.local`'
    meaning: Who may log in to the simulated vCenter.
  capi.simulator.vsphere.password:
    default: '`simulated-password`'
    meaning: The password of `capi.simulator.vsphere.user`.
  capi.simulator.maas.machines:
    default: '`60`'
    meaning: How many machines MAAS has, half tagged `control-plane`, half `worker`, over three zones; read when its data folder is new.
  capi.simulator.maas.dns.port:
    default: '`capi.simulator.port`'
    meaning: UDP port of the DNS of MAAS; 0 takes a free one.
  capi.simulator.workload.init-timeout:
    default: '`240000`'
    meaning: How long `kubeadm init` waits to be reachable through the load balancer.
  capi.simulator.workload.join-timeout:
    default: '`300000`'
    meaning: How long `kubeadm join` waits for a cluster that it may join.
  capi.simulator.workload.node-silence:
    default: '`0`'
    meaning: After how long without a kubelet a Node turns Unknown; 50 s in a real cluster.
  capi.simulator.workload.etcd-start:
    default: '`0`'
    meaning: Time between adding the etcd member of a control-plane machine and its start; until then the member has neither name nor vote. Seconds in a real cluster.
  capi.simulator.workload.delete-nodes:
    default: '`true`'
    meaning: Whether an installed cloud controller manager deletes Nodes of destroyed machines.
  capi.simulator.workload.strict-nodes:
    default: '`false`'
    meaning: Whether Nodes stay NotReady without a network plug-in, and take only a real program for their cloud controller ([rules](../../simulator/README.md#strict-nodes)).
  capi.simulator.workload.images: YAML file of the images whose containers run as processes ([format](../../simulator/README.md#pods-as-processes)).
  capi.simulator.host-cluster: Where to write the kubeconfig of a simulated cluster without a cloud, which then runs, too.
