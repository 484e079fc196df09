# The meaning of this module's settings, for docs/reference/settings.md: see CONTRIBUTING.md.
Simulator:
  capi.simulator.host: Address on which the simulator listens.
  capi.simulator.port: Port of the simulated cloud APIs. 0 selects a free port.
  capi.simulator.owner-only:
    default: '`false`'
    meaning: Whether `capi.simulator.port` accepts connections only from root and from the user that runs the simulator. Requires Linux. It is set automatically in a server installation.
  capi.simulator.data: Data directory, which only one simulator can use at a time.
  capi.simulator.load-balancer.addresses:
    default: '`127.64.0.0/10`; `shared` if 127.0.0.1 is the only loopback address, as on macOS'
    meaning: CIDR block from which each load balancer gets an address. With `shared`, all load balancers use 127.0.0.1 with different ports.
  capi.simulator.<cloud>.delay.<what>: 'How long a simulated cloud operation takes. The values of `<what>` for each `<cloud>` are: aws `instance`, `termination`, `nat-gateway`, `load-balancer` (also for EKS); azure `network`, `machine` (also for each step of AKS); vsphere `clone`, `guest` (from power-on to its addresses), `task`; maas `deploy`, `release`.'
  capi.simulator.aws.terminated-visible: How long terminated instances and deleted NAT gateways can still be described.
  capi.simulator.aws.quota.<type>:
    default: unlimited, except that `subnet` and `route-table` have 200 per network, and `security-group-rule` has 60 per group and direction
    meaning: Quota per account and region, for a resource type as shown by `./capi ledger`.
  capi.simulator.azure.rate-limits:
    default: '`false`'
    meaning: Whether each virtual machine, scale set and instance has its own rate limits.
  capi.simulator.vsphere.user:
    default: '`administrator@vsphere.local`'
    meaning: Username of the simulated vCenter.
  capi.simulator.vsphere.password:
    default: '`simulated-password`'
    meaning: The password of `capi.simulator.vsphere.user`.
  capi.simulator.maas.machines:
    default: '`60`'
    meaning: Number of machines in the simulated MAAS, spread over three zones. Half are tagged `control-plane`, and half `worker`. Applies only to a new data directory.
  capi.simulator.maas.dns.port:
    default: '`capi.simulator.port`'
    meaning: UDP port of the simulated MAAS DNS server. 0 selects a free port.
  capi.simulator.workload.init-timeout:
    default: '`240000`'
    meaning: How long `kubeadm init` waits for its API server to be reachable through the load balancer.
  capi.simulator.workload.join-timeout:
    default: '`300000`'
    meaning: How long `kubeadm join` waits for the cluster to be ready to accept the node.
  capi.simulator.workload.node-silence:
    default: '`0`'
    meaning: How long a kubelet may be unresponsive before its Node becomes Unknown. A real cluster takes 50 s.
  capi.simulator.workload.etcd-start:
    default: '`0`'
    meaning: Delay between adding a control plane machine's etcd member and starting it. Until then, the member has no name and cannot vote. A real cluster takes seconds.
  capi.simulator.workload.delete-nodes:
    default: '`true`'
    meaning: Whether an installed cloud controller manager deletes Nodes of destroyed machines.
  capi.simulator.workload.strict-nodes:
    default: '`false`'
    meaning: Whether Nodes stay NotReady without a CNI plugin, and recognize only the actual cloud controller manager programs ([rules](../../simulator/README.md#strict-nodes)).
  capi.simulator.workload.images: YAML file that lists the images whose containers the simulator runs as local processes ([format](../../simulator/README.md#pods-as-processes)).
  capi.simulator.host-cluster: If set, the simulator also runs a cluster that belongs to no cloud, and writes its kubeconfig to this path.
