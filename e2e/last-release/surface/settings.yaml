capi.addons.allowed-repositories: {}
capi.addons.helm-at-once: {default: '4'}
capi.addons.helm-mebibytes: {default: '384'}
capi.addons.helm-processor-time: {default: 60S}
capi.addons.mirrors: {}
capi.aws.call-timeout: {default: 30S}
capi.aws.ec2.endpoint: {default: capi.aws.endpoint}
capi.aws.elasticloadbalancing.endpoint: {default: capi.aws.endpoint}
capi.aws.endpoint: {}
capi.aws.identity-namespace: {default: capa-system}
capi.aws.role-policies: {}
capi.aws.secretsmanager.endpoint: {default: capi.aws.endpoint}
capi.aws.ssm.endpoint: {default: capi.aws.endpoint}
capi.aws.sts.endpoint: {default: capi.aws.endpoint}
capi.azure.authority-host: {}
capi.azure.call-timeout: {default: 30S}
capi.azure.endpoint: {}
capi.azure.federated-token-file: {default: AZURE_FEDERATED_TOKEN_FILE}
capi.azure.metadata-endpoint: {default: 'http://169.254.169.254'}
capi.backup.directory: {}
capi.backup.every: {default: 6H}
capi.backup.keep: {default: '28'}
capi.backup.passphrase-file: {}
capi.backup.s3.access-key-id-file: {}
capi.backup.s3.bucket: {}
capi.backup.s3.ca-file: {}
capi.backup.s3.endpoint: {}
capi.backup.s3.path-style: {default: 'false'}
capi.backup.s3.prefix: {}
capi.backup.s3.region: {default: us-east-1}
capi.backup.s3.secret-access-key-file: {}
capi.conditions.settle: {default: 1S}
capi.data-directory: {}
capi.disk.directory: {}
capi.disk.min-free-mb: {default: '1024'}
capi.docker.addresses: {default: 10.213.0.0/16}
capi.docker.allowed-mounts: {}
capi.docker.call-timeout: {default: 120S}
capi.docker.host: {default: DOCKER_HOST}
capi.docker.load-balancer-image: {default: 'kindest/haproxy:v20230606-42a2262b'}
capi.docker.node-image: {default: 'kindest/node:{version}'}
capi.docker.pull: {default: 'true'}
capi.extensions.client-certificate: {}
capi.extensions.client-key: {}
capi.extensions.service-addresses: {}
capi.external-ca-file: {}
capi.external-proxy: {default: none}
capi.external-url: {}
capi.feature-level.raise-at-start: {default: 'false'}
capi.gateway.check-references: {default: 'true'}
capi.gateway.client-ca: {}
capi.gateway.loopback.certificate: {}
capi.gateway.loopback.key: {}
capi.gateway.readiness-includes-services: {}
capi.gateway.restore-port: {}
capi.gateway.roles-file: {}
capi.gateway.shutdown-timeout: {}
capi.gateway.tls.certificate: {}
capi.gateway.tls.key: {}
capi.gateway.tokens-file: {}
capi.history.bytes-per-cluster: {default: '33554432'}
capi.history.retention: {default: 7D}
capi.host.ca-file: {}
capi.host.enabled: {default: 'false'}
capi.host.helm-addons: {default: 'false'}
capi.host.left-versions: {}
capi.host.token-file: {}
capi.host.url: {}
capi.http.advertised-host: {default: 'capi.http.host, 0.0.0.0'}
capi.http.host: {default: 127.0.0.1}
capi.http.max-body: {default: '2097152'}
capi.http.port: {default: '8080, gateway 16443'}
capi.http.shutdown-delay: {default: '0'}
capi.installation.files: {}
capi.installation.server-address: {}
capi.internal.tls.ca: {}
capi.internal.tls.certificate: {}
capi.internal.tls.key: {}
capi.internal.token-file: {}
capi.journal.bytes-in-memory: {default: '8388608'}
capi.journal.kept-in-memory: {default: '2000'}
capi.kafka.bootstrap-servers: {default: '127.0.0.1:19092'}
capi.kafka.oauth.ca: {}
capi.kafka.oauth.scope: {}
capi.kafka.oauth.token-endpoint: {}
capi.kafka.partitions: {default: '6'}
capi.kafka.password: {}
capi.kafka.password-file: {}
capi.kafka.prefix: {}
capi.kafka.replication: {default: '-1'}
capi.kafka.sasl.mechanism: {default: SCRAM-SHA-512}
capi.kafka.security-protocol: {}
capi.kafka.tls.ca: {}
capi.kafka.tls.certificate: {}
capi.kafka.tls.key: {}
capi.kafka.username: {}
capi.kubernetes.end-of-life: {}
capi.leadership.candidate: {default: 'true'}
capi.local.<part>.port: {default: 'kafka 19092, postgres 15432, simulator 14566, cluster-svc 18081, machine-svc 18082, controlplane-svc 18083, provider-aws 18084,
    provider-vsphere 18085, provider-azure 18086, provider-maas 18087, provider-docker 18088, bridge-svc 18089, gateway 16443'}
capi.local.cloud: {}
capi.local.compiler: {default: c1}
capi.local.heap: {default: '192'}
capi.local.kafka.external-address: {}
capi.local.kafka.flush-each-write: {default: 'false, true'}
capi.local.kafka.heap: {default: '256'}
capi.local.port-offset: {default: '0'}
capi.local.providers: {}
capi.local.replicas: {default: '1'}
capi.local.restore.port: {default: '18090'}
capi.local.secure: {default: 'false, true'}
capi.local.server-address: {}
capi.local.start-timeout: {default: '90'}
capi.local.state: {default: .local}
capi.log.cloud-calls: {default: inherit}
capi.log.level: {default: INFO}
capi.log.rotated-directory: {}
capi.maas.api-key: {}
capi.maas.call-timeout: {default: 30S}
capi.maas.endpoint: {}
capi.maas.mark-failed-broken: {default: 'true'}
capi.manifests.retry-for: {default: 2M}
capi.mirror.registry.ca-file: {}
capi.mirror.registry.password-file: {}
capi.mirror.registry.url: {}
capi.mirror.registry.username: {}
capi.mirror.topics: {}
capi.monitoring.token-file: {}
capi.oidc.ca-file: {}
capi.oidc.cli-client-id: {}
capi.oidc.cli-scopes: {default: offline_access}
capi.oidc.cli-session-life: {default: 168H}
capi.oidc.client-id: {}
capi.oidc.client-secret-file: {}
capi.oidc.groups-claim: {default: groups}
capi.oidc.groups-prefix: {default: 'oidc:'}
capi.oidc.issuer: {}
capi.oidc.jwks-url: {}
capi.oidc.scopes: {default: openid email profile}
capi.oidc.username-claim: {default: sub}
capi.oidc.username-prefix: {default: 'oidc:'}
capi.operations.at-once: {default: '64'}
capi.outbound.ca-file: {}
capi.outbound.proxy-oidc: {default: 'false'}
capi.outbound.proxy-s3: {default: 'false'}
capi.page.enabled: {default: 'true'}
capi.page.folder: {}
capi.page.session-life: {default: 8H}
capi.page.url: {}
capi.pki.key-pool-size: {default: '10'}
capi.pki.management-directory: {}
capi.postgres.call-timeout: {default: 10S}
capi.postgres.password: {default: postgres}
capi.postgres.password-file: {}
capi.postgres.pool-size: {default: '6'}
capi.postgres.schema: {default: 'public, cluster-svc cluster_svc, machine-svc machine_svc, controlplane-svc controlplane_svc, bridge-svc bridge_svc, provider-aws
    provider_aws, provider-docker provider_docker, provider-maas provider_maas, provider-vsphere provider_vsphere, provider-azure provider_azure'}
capi.postgres.tls.ca: {}
capi.postgres.tls.certificate: {}
capi.postgres.tls.key: {}
capi.postgres.tls.mode: {default: 'verify-full, prefer'}
capi.postgres.url: {default: 'postgresql://127.0.0.1:15432/capi'}
capi.postgres.username: {default: postgres}
capi.preflight.api-quiet-period: {default: 1H}
capi.provider.lookup-settle: {default: 10S}
capi.provider.observe-interval: {default: 60S}
capi.provider.rate-limits: {default: 'true'}
capi.quota.clusters-per-namespace: {}
capi.quota.machines-per-namespace: {}
capi.quota.rollout-policies-per-namespace: {default: '20'}
capi.quota.unsigned-grants-per-user: {default: '50'}
capi.reconcile.at-once: {default: '32'}
capi.reconcile.clusters-in-memory: {default: '200'}
capi.reconcile.threads: {default: '2'}
capi.remediation.kubeconfig: {}
capi.replicas.active: {default: 'false'}
capi.restore.host-ca-file: {default: /etc/capi/host/ca.crt}
capi.restore.listen: {}
capi.restore.url: {}
capi.secrets.key-file: {}
capi.services.<owner>.url: {}
capi.services.bridge.url: {}
capi.simulator.<cloud>.delay.<what>: {default: '0'}
capi.simulator.aws.quota.<type>: {default: 'subnet, route-table, 200, security-group-rule, 60'}
capi.simulator.aws.terminated-visible: {default: '600000'}
capi.simulator.azure.rate-limits: {default: 'false'}
capi.simulator.data: {default: .local/data/simulator}
capi.simulator.host: {default: 127.0.0.1}
capi.simulator.host-cluster: {}
capi.simulator.load-balancer.addresses: {default: '127.64.0.0/10, shared, 127, 0, 0, 1'}
capi.simulator.maas.dns.port: {default: capi.simulator.port}
capi.simulator.maas.machines: {default: '60'}
capi.simulator.owner-only: {default: 'false'}
capi.simulator.port: {default: '14566'}
capi.simulator.vsphere.password: {default: simulated-password}
capi.simulator.vsphere.user: {default: administrator@vsphere.local}
capi.simulator.workload.delete-nodes: {default: 'true'}
capi.simulator.workload.etcd-start: {default: '0'}
capi.simulator.workload.images: {}
capi.simulator.workload.init-timeout: {default: '240000'}
capi.simulator.workload.join-timeout: {default: '300000'}
capi.simulator.workload.node-silence: {default: '0'}
capi.simulator.workload.strict-nodes: {default: 'false'}
capi.snapshots.call-timeout: {default: 60S}
capi.snapshots.endpoints: {default: '*'}
capi.snapshots.folder: {}
capi.tracing.endpoint: {}
capi.vsphere.call-timeout: {default: 30S}
capi.vsphere.endpoint: {}
capi.vsphere.identity-namespace: {default: capv-system}
capi.vsphere.password: {}
capi.vsphere.servers: {}
capi.vsphere.username: {}
capi.vsphere.verify-certificates: {default: 'true'}
capi.workload.allowed-proxies: {}
capi.workload.dns-servers: {}
capi.workload.ping-interval: {default: 5S}
capi.workload.probe-interval: {default: 10S}
capi.workload.probe-interval-steady: {default: 30S}
capi.workload.threads: {default: '8'}
required: [capi.internal.token-file, capi.maas.endpoint, capi.maas.api-key, capi.gateway.tls.certificate, capi.gateway.tls.key]
