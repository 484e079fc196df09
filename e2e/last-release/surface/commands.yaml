capi:
  --help: {}
  --version: {}
  -V: {}
  -h: {}
  apply:
    --dry-run: {}
    --env: {takesValue: true}
    --file: {takesValue: true}
    --help: {}
    --version: {}
    -V: {}
    -f: {takesValue: true}
    -h: {}
    required: [-f]
  backup:
    --help: {}
    --passphrase-file: {takesValue: true}
    --version: {}
    -V: {}
    -h: {}
    argument 0: {}
    required: [argument 0]
  bench:
    --help: {}
    --version: {}
    -V: {}
    -h: {}
    argument 0:
      forms: [repeated]
  bootstrap:
    --abort: {}
    --cloud:
      default: sim
      enum: [sim, real]
      takesValue: true
    --control-plane-machine-count:
      statedDefault: ['1']
      takesValue: true
    --env: {takesValue: true}
    --file: {takesValue: true}
    --help: {}
    --infrastructure:
      forms: [repeated, 'split at ,']
      takesValue: true
    --kubernetes-version: {takesValue: true}
    --name: {takesValue: true}
    --skip-scaling: {}
    --timeout: {default: '1800', takesValue: true}
    --version: {}
    --worker-machine-count:
      statedDefault: ['1']
      takesValue: true
    -V: {}
    -f: {takesValue: true}
    -h: {}
    -i:
      forms: [repeated, 'split at ,']
      takesValue: true
    argument 0:
      forms: [repeated]
  build:
    --help: {}
    --separate: {}
    --version: {}
    -V: {}
    -h: {}
  ca:
    --help: {}
    --topics: {}
    --version: {}
    -V: {}
    -h: {}
  delete:
    --env: {takesValue: true}
    --file: {takesValue: true}
    --help: {}
    --timeout: {default: '600', takesValue: true}
    --version: {}
    -V: {}
    -f: {takesValue: true}
    -h: {}
    required: [-f]
  dlq:
    --bootstrap-servers: {takesValue: true}
    --help: {}
    --topic: {takesValue: true}
    --version: {}
    -V: {}
    -h: {}
    discard:
      --bootstrap-servers: {takesValue: true}
      --help: {}
      --topic: {takesValue: true}
      --version: {}
      -V: {}
      -h: {}
    list:
      --all: {}
      --bootstrap-servers: {takesValue: true}
      --help: {}
      --output:
        default: table
        enum: [table, json]
        takesValue: true
      --topic: {takesValue: true}
      --version: {}
      -V: {}
      -h: {}
      -o:
        default: table
        enum: [table, json]
        takesValue: true
    redrive:
      --bootstrap-servers: {takesValue: true}
      --help: {}
      --topic: {takesValue: true}
      --version: {}
      -V: {}
      -h: {}
  down:
    --help: {}
    --version: {}
    -V: {}
    -h: {}
  events:
    --bootstrap-servers: {takesValue: true}
    --follow: {}
    --help: {}
    --namespace: {takesValue: true}
    --version: {}
    -V: {}
    -f: {}
    -h: {}
    -n: {takesValue: true}
    argument 0: {}
  images:
    --base:
      default: eclipse-temurin:25-jre
      forms: [repeated]
      takesValue: true
    --help: {}
    --no-class-data: {}
    --only:
      forms: [repeated, 'split at ,']
      takesValue: true
    --platform:
      default: '[amd64]'
      forms: [repeated, 'split at ,']
      takesValue: true
    --push: {takesValue: true}
    --version: {}
    -V: {}
    -h: {}
  install:
    --cloud:
      enum: [sim, real]
      takesValue: true
    --drill: {}
    --dry-run: {}
    --from: {takesValue: true}
    --help: {}
    --infrastructure:
      forms: [repeated, 'split at ,']
      takesValue: true
    --passphrase-file: {takesValue: true}
    --restore: {takesValue: true}
    --set:
      forms: [repeated]
      takesValue: true
    --url: {takesValue: true}
    --version: {}
    -V: {}
    -h: {}
  kubeconfig:
    --external: {}
    --help: {}
    --namespace: {default: default, takesValue: true}
    --version: {}
    -V: {}
    -h: {}
    -n: {default: default, takesValue: true}
    argument 0: {}
  ledger:
    --help: {}
    --live: {}
    --output:
      default: table
      enum: [table, wide, json]
      takesValue: true
    --version: {}
    -V: {}
    -h: {}
    -o:
      default: table
      enum: [table, wide, json]
      takesValue: true
  logs:
    --follow: {}
    --help: {}
    --level:
      enum: [DEBUG, INFO, WARN, ERROR]
      takesValue: true
    --tail: {takesValue: true}
    --traces: {}
    --version: {}
    -V: {}
    -f: {}
    -h: {}
    argument 0: {}
  node-image:
    --help: {}
    --kubernetes-version: {}
    --mirror: {}
    --no-load: {}
    --output: {}
    --version: {}
    -V: {}
    -h: {}
  package:
    --help: {}
    --platform:
      default: linux-amd64
      forms: [repeated, 'split at ,']
      takesValue: true
    --version: {}
    --without-helm: {}
    -V: {}
    -h: {}
  page:
    --help: {}
    --version: {}
    -V: {}
    -h: {}
  prometheus:
    --help: {}
    --version: {}
    -V: {}
    -h: {}
    config:
      --help: {}
      --version: {}
      -V: {}
      -h: {}
    rules:
      --help: {}
      --version: {}
      -V: {}
      -h: {}
  quickstart:
    --cloud:
      enum: [sim, real]
      takesValue: true
    --control-plane-machine-count: {takesValue: true}
    --env: {takesValue: true}
    --help: {}
    --infrastructure: {default: aws, takesValue: true}
    --kubernetes-version: {takesValue: true}
    --name: {default: demo, takesValue: true}
    --namespace: {default: default, takesValue: true}
    --plain: {}
    --timeout: {default: '600', takesValue: true}
    --version: {}
    --worker-machine-count:
      statedDefault: ['2']
      takesValue: true
    -V: {}
    -h: {}
    -n: {default: default, takesValue: true}
  run:
    --help: {}
    --prepare: {}
    --version: {}
    -V: {}
    -h: {}
    argument 0: {}
  server:
    --help: {}
    --version: {}
    -V: {}
    -h: {}
    invite:
      --help: {}
      --version: {}
      -V: {}
      -h: {}
      argument 0: {}
      required: [argument 0]
    join:
      --address: {takesValue: true}
      --help: {}
      --key-file: {takesValue: true}
      --version: {}
      -V: {}
      -h: {}
      argument 0: {}
      required: [argument 0, --address]
    list:
      --help: {}
      --version: {}
      -V: {}
      -h: {}
    remove:
      --help: {}
      --version: {}
      -V: {}
      -h: {}
      argument 0: {}
      required: [argument 0]
  status:
    --help: {}
    --version: {}
    -V: {}
    -h: {}
  token:
    --help: {}
    --version: {}
    -V: {}
    -h: {}
  topic-user:
    --help: {}
    --version: {}
    -V: {}
    -h: {}
    create:
      --format:
        default: kcat
        enum: [kcat, java]
        takesValue: true
      --help: {}
      --role:
        enum: [reader, submitter, auditor]
        forms: [repeated, 'split at ,']
        takesValue: true
      --version: {}
      -V: {}
      -h: {}
      argument 0: {}
      required: [argument 0, --role]
    list:
      --help: {}
      --version: {}
      -V: {}
      -h: {}
    revoke:
      --help: {}
      --version: {}
      -V: {}
      -h: {}
      argument 0: {}
      required: [argument 0]
  topics:
    --bridge: {}
    --help: {}
    --infrastructure:
      forms: [repeated, 'split at ,']
      takesValue: true
    --output:
      default: table
      enum: [table, json, asyncapi]
      takesValue: true
    --set:
      forms: [repeated]
      takesValue: true
    --version: {}
    -V: {}
    -h: {}
    -o:
      default: table
      enum: [table, json, asyncapi]
      takesValue: true
  uninstall:
    --force: {}
    --help: {}
    --purge: {}
    --version: {}
    -V: {}
    -h: {}
  up:
    --cloud:
      enum: [sim, real]
      takesValue: true
    --detach: {}
    --help: {}
    --infrastructure:
      forms: [repeated, 'split at ,']
      takesValue: true
    --version: {}
    -V: {}
    -h: {}
  upgrade:
    --help: {}
    --version: {}
    -V: {}
    -h: {}
    apply:
      --allow-outage: {}
      --cloud:
        enum: [sim, real]
        takesValue: true
      --help: {}
      --version: {}
      -V: {}
      -h: {}
    copy-data:
      --help: {}
      --version: {}
      -V: {}
      -h: {}
    plan:
      --help: {}
      --version: {}
      -V: {}
      -h: {}
    preflight:
      --help: {}
      --version: {}
      -V: {}
      -h: {}
    restore-data:
      --help: {}
      --version: {}
      -V: {}
      -h: {}
    rollback:
      --allow-outage: {}
      --force: {}
      --help: {}
      --restore-data: {}
      --version: {}
      -V: {}
      -h: {}
clusterctl:
  --help: {}
  -h: {}
  alpha:
    --help: {}
    -h: {}
    rollout: &id003
      --help: {}
      -h: {}
      approve:
        --change: {takesValue: true}
        --help: {}
        --kubeconfig: {takesValue: true}
        --kubeconfig-context: {takesValue: true}
        --namespace: {takesValue: true}
        -h: {}
        -n: {takesValue: true}
        argument 0: {}
        argument 1: {}
        required: [argument 0, argument 1]
      pause: &id001
        --help: {}
        --kubeconfig: {takesValue: true}
        --kubeconfig-context: {takesValue: true}
        --namespace: {takesValue: true}
        -h: {}
        -n: {takesValue: true}
        argument 0: {}
        required: [argument 0]
      plan:
        --all: {}
        --all-namespaces: {}
        --each: {default: 0s, takesValue: true}
        --file:
          forms: [repeated]
          takesValue: true
        --help: {}
        --kubeconfig: {takesValue: true}
        --kubeconfig-context: {takesValue: true}
        --namespace: {takesValue: true}
        --output:
          default: text
          enum: [text, json, yaml]
          takesValue: true
        -A: {}
        -f:
          forms: [repeated]
          takesValue: true
        -h: {}
        -n: {takesValue: true}
        -o:
          default: text
          enum: [text, json, yaml]
          takesValue: true
      release:
        --change: {takesValue: true}
        --help: {}
        --kubeconfig: {takesValue: true}
        --kubeconfig-context: {takesValue: true}
        --namespace: {takesValue: true}
        -h: {}
        -n: {takesValue: true}
        argument 0: {}
        required: [argument 0]
      restart: *id001
      resume: *id001
      skip:
        --always: {}
        --help: {}
        --kubeconfig: {takesValue: true}
        --kubeconfig-context: {takesValue: true}
        --namespace: {takesValue: true}
        --undo: {}
        -h: {}
        -n: {takesValue: true}
        argument 0: {}
        required: [argument 0]
      status:
        --all: {}
        --all-namespaces: {}
        --help: {}
        --keep-going: {}
        --kubeconfig: {takesValue: true}
        --kubeconfig-context: {takesValue: true}
        --namespace: {takesValue: true}
        --output:
          default: text
          enum: [text, json, yaml]
          takesValue: true
        --timeout: {takesValue: true}
        --watch: {}
        -A: {}
        -h: {}
        -n: {takesValue: true}
        -o:
          default: text
          enum: [text, json, yaml]
          takesValue: true
        -w: {}
        argument 0: {}
      windows:
        --all-namespaces: {}
        --help: {}
        --kubeconfig: {takesValue: true}
        --kubeconfig-context: {takesValue: true}
        --namespace: {takesValue: true}
        --output:
          default: text
          enum: [text, json, yaml]
          takesValue: true
        -A: {}
        -h: {}
        -n: {takesValue: true}
        -o:
          default: text
          enum: [text, json, yaml]
          takesValue: true
    topology: &id005
      --help: {}
      -h: {}
      plan:
        --cluster: {takesValue: true}
        --file:
          forms: [repeated]
          takesValue: true
        --help: {}
        --kubeconfig: {takesValue: true}
        --kubeconfig-context: {takesValue: true}
        --namespace: {takesValue: true}
        --offline: {}
        --output-directory: {takesValue: true}
        -c: {takesValue: true}
        -f:
          forms: [repeated]
          takesValue: true
        -h: {}
        -n: {takesValue: true}
        -o: {takesValue: true}
        required: [-f]
  backup:
    --help: {}
    --kubeconfig: {takesValue: true}
    --kubeconfig-context: {takesValue: true}
    --passphrase-file: {takesValue: true}
    --step-timeout:
      statedDefault: ['300']
      takesValue: true
    -h: {}
    argument 0: {}
    required: [argument 0]
  bootstrap:
    --abort: {}
    --cloud:
      default: sim
      enum: [sim, real]
      takesValue: true
    --control-plane-machine-count:
      statedDefault: ['1']
      takesValue: true
    --env: {takesValue: true}
    --file: {takesValue: true}
    --help: {}
    --infrastructure:
      forms: [repeated, 'split at ,']
      takesValue: true
    --kubernetes-version: {takesValue: true}
    --name: {takesValue: true}
    --skip-scaling: {}
    --timeout: {default: '1800', takesValue: true}
    --worker-machine-count:
      statedDefault: ['1']
      takesValue: true
    -f: {takesValue: true}
    -h: {}
    -i:
      forms: [repeated, 'split at ,']
      takesValue: true
    argument 0:
      forms: [repeated]
  check:
    --file:
      forms: [repeated]
      takesValue: true
    --help: {}
    --kubeconfig: {takesValue: true}
    --kubeconfig-context: {takesValue: true}
    --namespace: {takesValue: true}
    --output:
      enum: [JSON, YAML]
      takesValue: true
    -f:
      forms: [repeated]
      takesValue: true
    -h: {}
    -n: {takesValue: true}
    -o:
      enum: [JSON, YAML]
      takesValue: true
    required: [-f]
  completion:
    --help: {}
    -h: {}
    argument 0: {}
    required: [argument 0]
  config:
    --help: {}
    -h: {}
    repositories:
      --config: {takesValue: true}
      --help: {}
      --output: {default: text, takesValue: true}
      -h: {}
      -o: {default: text, takesValue: true}
  convert:
    --all-groups: {}
    --help: {}
    --output: {takesValue: true}
    --to-version: {default: v1beta2, takesValue: true}
    -h: {}
    -o: {takesValue: true}
    argument 0: {default: '-'}
  credential:
    --duration: {default: 1h, takesValue: true}
    --help: {}
    --kubeconfig: {takesValue: true}
    --kubeconfig-context: {takesValue: true}
    --namespace: {takesValue: true}
    --role: {default: view, takesValue: true}
    -h: {}
    -n: {takesValue: true}
    argument 0: {}
    required: [argument 0]
  delete:
    --addon:
      forms: [repeated, 'split at ,']
      takesValue: true
    --all: {}
    --bootstrap:
      forms: [repeated, 'split at ,']
      takesValue: true
    --control-plane:
      forms: [repeated, 'split at ,']
      takesValue: true
    --core:
      forms: [repeated]
      takesValue: true
    --help: {}
    --include-crd: {}
    --include-namespace: {}
    --infrastructure:
      forms: [repeated, 'split at ,']
      takesValue: true
    --ipam:
      forms: [repeated, 'split at ,']
      takesValue: true
    --kubeconfig: {takesValue: true}
    --kubeconfig-context: {takesValue: true}
    --orphan-clusters: {}
    --runtime-extension:
      forms: [repeated, 'split at ,']
      takesValue: true
    --wait-provider-timeout: {default: '300', takesValue: true}
    -b:
      forms: [repeated, 'split at ,']
      takesValue: true
    -c:
      forms: [repeated, 'split at ,']
      takesValue: true
    -h: {}
    -i:
      forms: [repeated, 'split at ,']
      takesValue: true
    cluster:
      --after: {takesValue: true}
      --cancel: {}
      --dry-run: {}
      --help: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --namespace: {takesValue: true}
      --timeout: {default: '1800', takesValue: true}
      --wait: {default: 'true'}
      -h: {}
      -n: {takesValue: true}
      argument 0: {}
      required: [argument 0]
  describe:
    --help: {}
    -h: {}
    cluster:
      --at: {takesValue: true}
      --color: {}
      --echo: {}
      --explain: {takesValue: true}
      --grouping: {default: 'true'}
      --help: {}
      --history: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --level: {takesValue: true}
      --limit:
        statedDefault: ['100']
        takesValue: true
      --namespace: {takesValue: true}
      --output: {takesValue: true}
      --show-conditions: {takesValue: true}
      --show-machinesets: {}
      --show-resourcesets: {}
      --show-templates: {}
      --uid: {takesValue: true}
      --watch: {}
      -c: {}
      -h: {}
      -n: {takesValue: true}
      -o: {takesValue: true}
      -w: {}
      argument 0: {}
      required: [argument 0]
  generate:
    --help: {}
    -h: {}
    cluster:
      --control-plane-machine-count:
        statedDefault: ['1']
        takesValue: true
      --env: {takesValue: true}
      --flavor: {takesValue: true}
      --from: {takesValue: true}
      --help: {}
      --infrastructure: {takesValue: true}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --kubernetes-version: {takesValue: true}
      --list-variables: {}
      --target-namespace: {takesValue: true}
      --worker-machine-count:
        statedDefault: ['0']
        takesValue: true
      --write-to: {takesValue: true}
      -f: {takesValue: true}
      -h: {}
      -i: {takesValue: true}
      -n: {takesValue: true}
      argument 0: {}
      required: [argument 0]
    policy:
      --addons: {}
      --features:
        forms: [repeated, 'split at ,']
        takesValue: true
      --file:
        forms: [repeated]
        takesValue: true
      --help: {}
      --infrastructure: {takesValue: true}
      --list-features: {}
      -f:
        forms: [repeated]
        takesValue: true
      -h: {}
      -i: {takesValue: true}
    provider:
      --addon:
        forms: [repeated, 'split at ,']
        takesValue: true
      --bootstrap:
        forms: [repeated, 'split at ,']
        takesValue: true
      --bridge: {}
      --config: {takesValue: true}
      --control-plane:
        forms: [repeated, 'split at ,']
        takesValue: true
      --core:
        forms: [repeated]
        takesValue: true
      --describe: {}
      --env:
        forms: [repeated]
        takesValue: true
      --helm-addons: {}
      --help: {}
      --image-repository: {takesValue: true}
      --image-tag: {takesValue: true}
      --infrastructure:
        forms: [repeated, 'split at ,']
        takesValue: true
      --ipam:
        forms: [repeated, 'split at ,']
        takesValue: true
      --kafka: {takesValue: true}
      --leave-to-host:
        forms: [repeated, 'split at ,']
        takesValue: true
      --monitoring: {}
      --monitoring-label:
        forms: [repeated]
        takesValue: true
      --postgres: {takesValue: true}
      --raw: {}
      --replicas:
        statedDefault: ['1']
        takesValue: true
      --runtime-extension:
        forms: [repeated, 'split at ,']
        takesValue: true
      --server-image-repository: {takesValue: true}
      --set:
        forms: [repeated]
        takesValue: true
      --target-namespace: {default: capi-system, takesValue: true}
      --write-to: {takesValue: true}
      -b:
        forms: [repeated, 'split at ,']
        takesValue: true
      -c:
        forms: [repeated, 'split at ,']
        takesValue: true
      -h: {}
      -i:
        forms: [repeated, 'split at ,']
        takesValue: true
      -n: {default: capi-system, takesValue: true}
    yaml:
      --env: {takesValue: true}
      --from: {default: '-', takesValue: true}
      --help: {}
      --list-variables: {}
      -h: {}
  get:
    --help: {}
    -h: {}
    access:
      --command: {default: clusterctl, takesValue: true}
      --duration: {default: 1h, takesValue: true}
      --help: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --namespace: {takesValue: true}
      --role: {default: view, takesValue: true}
      --use: {}
      -h: {}
      -n: {takesValue: true}
      argument 0: {}
      required: [argument 0]
    account:
      --duration: {default: 1h, takesValue: true}
      --help: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --namespace: {takesValue: true}
      --output: {default: kubeconfig, takesValue: true}
      --role: {takesValue: true}
      --server: {takesValue: true}
      -h: {}
      -n: {takesValue: true}
      -o: {default: kubeconfig, takesValue: true}
      argument 0: {}
      required: [argument 0]
    certificates:
      --all-namespaces: {}
      --help: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --namespace: {takesValue: true}
      --within: {takesValue: true}
      -A: {}
      -h: {}
      -n: {takesValue: true}
    kubeconfig: *id001
    safety:
      --all: {}
      --all-namespaces: {}
      --help: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --max-backup-age: {takesValue: true}
      --max-snapshot-age: {default: PT25H, takesValue: true}
      --min-certificate-life: {default: PT168H, takesValue: true}
      --namespace: {takesValue: true}
      --output:
        default: text
        enum: [text, json, yaml]
        takesValue: true
      --selector: {takesValue: true}
      --strict: {}
      -A: {}
      -h: {}
      -l: {takesValue: true}
      -n: {takesValue: true}
      -o:
        default: text
        enum: [text, json, yaml]
        takesValue: true
    sessions: &id002
      --help: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --output:
        default: text
        enum: [TEXT, JSON]
        takesValue: true
      -h: {}
      -o:
        default: text
        enum: [TEXT, JSON]
        takesValue: true
      argument 0: {}
      required: [argument 0]
  init:
    --addon:
      forms: [repeated, 'split at ,']
      takesValue: true
    --bootstrap:
      forms: [repeated, 'split at ,']
      takesValue: true
    --bridge: {}
    --config: {takesValue: true}
    --control-plane:
      forms: [repeated, 'split at ,']
      takesValue: true
    --core:
      forms: [repeated]
      takesValue: true
    --credentials-from-env: {}
    --env:
      forms: [repeated]
      takesValue: true
    --helm-addons: {}
    --help: {}
    --image-repository: {takesValue: true}
    --image-tag: {takesValue: true}
    --infrastructure:
      forms: [repeated, 'split at ,']
      takesValue: true
    --ipam:
      forms: [repeated, 'split at ,']
      takesValue: true
    --kafka: {takesValue: true}
    --kafka-ca: {takesValue: true}
    --kubeconfig: {takesValue: true}
    --kubeconfig-context: {takesValue: true}
    --leave-to-host:
      forms: [repeated, 'split at ,']
      takesValue: true
    --monitoring: {}
    --monitoring-label:
      forms: [repeated]
      takesValue: true
    --postgres: {takesValue: true}
    --postgres-ca: {takesValue: true}
    --replicas:
      statedDefault: ['1']
      takesValue: true
    --runtime-extension:
      forms: [repeated, 'split at ,']
      takesValue: true
    --server-image-repository: {takesValue: true}
    --set:
      forms: [repeated]
      takesValue: true
    --target-namespace: {default: capi-system, takesValue: true}
    --wait-provider-timeout: {default: '300', takesValue: true}
    --wait-providers: {}
    -b:
      forms: [repeated, 'split at ,']
      takesValue: true
    -c:
      forms: [repeated, 'split at ,']
      takesValue: true
    -h: {}
    -i:
      forms: [repeated, 'split at ,']
      takesValue: true
    -n: {default: capi-system, takesValue: true}
    list-images:
      --addon:
        forms: [repeated, 'split at ,']
        takesValue: true
      --bootstrap:
        forms: [repeated, 'split at ,']
        takesValue: true
      --bridge: {}
      --config: {takesValue: true}
      --control-plane:
        forms: [repeated, 'split at ,']
        takesValue: true
      --core:
        forms: [repeated]
        takesValue: true
      --credentials-from-env: {}
      --env:
        forms: [repeated]
        takesValue: true
      --helm-addons: {}
      --help: {}
      --image-repository: {takesValue: true}
      --image-tag: {takesValue: true}
      --infrastructure:
        forms: [repeated, 'split at ,']
        takesValue: true
      --ipam:
        forms: [repeated, 'split at ,']
        takesValue: true
      --kafka: {takesValue: true}
      --kafka-ca: {takesValue: true}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --leave-to-host:
        forms: [repeated, 'split at ,']
        takesValue: true
      --monitoring: {}
      --monitoring-label:
        forms: [repeated]
        takesValue: true
      --postgres: {takesValue: true}
      --postgres-ca: {takesValue: true}
      --replicas:
        statedDefault: ['1']
        takesValue: true
      --runtime-extension:
        forms: [repeated, 'split at ,']
        takesValue: true
      --server-image-repository: {takesValue: true}
      --set:
        forms: [repeated]
        takesValue: true
      --target-namespace: {default: capi-system, takesValue: true}
      --wait-provider-timeout: {default: '300', takesValue: true}
      --wait-providers: {}
      -b:
        forms: [repeated, 'split at ,']
        takesValue: true
      -c:
        forms: [repeated, 'split at ,']
        takesValue: true
      -h: {}
      -i:
        forms: [repeated, 'split at ,']
        takesValue: true
      -n: {default: capi-system, takesValue: true}
  login:
    --ca-fingerprint: {takesValue: true}
    --callback-port: {default: '0', takesValue: true}
    --certificate-authority: {takesValue: true}
    --help: {}
    --kubeconfig: {takesValue: true}
    --namespace: {takesValue: true}
    --no-browser: {}
    --reauthenticate: {}
    -h: {}
    -n: {takesValue: true}
    argument 0: {}
    required: [argument 0]
  logout:
    --help: {}
    --kubeconfig: {takesValue: true}
    -h: {}
    argument 0: {}
  move:
    --abort: {}
    --all-namespaces: {}
    --cluster:
      forms: [repeated]
      takesValue: true
    --dry-run: {}
    --from-directory: {takesValue: true}
    --from-upstream: {takesValue: true}
    --help: {}
    --hide-api-warnings: {takesValue: true}
    --kubeconfig: {takesValue: true}
    --kubeconfig-context: {takesValue: true}
    --namespace: {takesValue: true}
    --passphrase-file: {takesValue: true}
    --remove-from-source: {}
    --step-timeout:
      statedDefault: ['300']
      takesValue: true
    --to-directory: {takesValue: true}
    --to-kubeconfig: {takesValue: true}
    --to-kubeconfig-context: {takesValue: true}
    --to-upstream: {takesValue: true}
    --upstream-context: {takesValue: true}
    -A: {}
    -h: {}
    -n: {takesValue: true}
  qualify:
    --cleanup: {takesValue: true}
    --env: {takesValue: true}
    --flavor: {takesValue: true}
    --from: {takesValue: true}
    --help: {}
    --infrastructure: {takesValue: true}
    --kubeconfig: {takesValue: true}
    --kubeconfig-context: {takesValue: true}
    --kubernetes-version: {takesValue: true}
    --load-balancer: {}
    --max-nodes: {default: '10', takesValue: true}
    --namespace: {takesValue: true}
    --report: {takesValue: true}
    --skip-volume: {}
    --storage-class: {takesValue: true}
    --test-image: {default: 'docker.io/library/busybox:1.35.0', takesValue: true}
    --timeout: {default: 30m, takesValue: true}
    --upgrade-image: {takesValue: true}
    --upgrade-to: {takesValue: true}
    --worker-machine-count: {default: '2', takesValue: true}
    --yes: {}
    -h: {}
    -i: {takesValue: true}
    -n: {takesValue: true}
    -y: {}
    required: [-i]
  republish:
    --help: {}
    --kubeconfig: {takesValue: true}
    --kubeconfig-context: {takesValue: true}
    --status: {}
    --timeout: {default: '1800', takesValue: true}
    -h: {}
  restore:
    --drill: {}
    --force: {}
    --help: {}
    --in-place: {}
    --kubeconfig: {takesValue: true}
    --kubeconfig-context: {takesValue: true}
    --passphrase-file: {takesValue: true}
    --release:
      forms: [repeated]
      takesValue: true
    --status: {}
    --step-timeout:
      statedDefault: ['300']
      takesValue: true
    --take-back:
      forms: [repeated]
      takesValue: true
    --verify: {}
    -h: {}
    argument 0: {}
  revoke:
    --help: {}
    -h: {}
    sessions: *id002
  rollout: *id003
  rotate:
    --help: {}
    -h: {}
    cluster:
      --again: {}
      --help: {}
      --ignore-token-secrets: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --namespace: {takesValue: true}
      --replacement:
        forms: [repeated]
        takesValue: true
      --targets:
        forms: [repeated, 'split at ,']
        takesValue: true
      --timeout: {default: '1800', takesValue: true}
      --to:
        enum: [Trust, Switch, Retire, Undo]
        takesValue: true
      --wait: {default: 'true'}
      -h: {}
      -n: {takesValue: true}
      argument 0: {}
      required: [argument 0]
    installation:
      --help: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --namespace: {default: capi-system, takesValue: true}
      --to:
        enum: [Trust, Switch, Retire]
        takesValue: true
      -h: {}
      -n: {default: capi-system, takesValue: true}
      required: [--to]
  setup:
    --evaluation-servers: {}
    --help: {}
    --kubeconfig: {takesValue: true}
    --kubeconfig-context: {takesValue: true}
    --namespace: {takesValue: true}
    --service-account: {takesValue: true}
    -h: {}
    -n: {takesValue: true}
  snapshot:
    --help: {}
    -h: {}
    decrypt:
      --help: {}
      --keys: {takesValue: true}
      --output: {takesValue: true}
      -h: {}
      -o: {takesValue: true}
      argument 0: {}
      required: [argument 0, --keys, -o]
    list:
      --help: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --namespace: {takesValue: true}
      -h: {}
      -n: {takesValue: true}
      argument 0: {}
    restore:
      --again: {}
      --allow-retired-keys: {}
      --declared-spec: {}
      --help: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --namespace: {takesValue: true}
      --original-endpoint: {takesValue: true}
      --original-uid: {takesValue: true}
      --snapshot: {takesValue: true}
      --take-over: {}
      --timeout: {default: '1800', takesValue: true}
      --wait: {default: 'true'}
      --waive:
        forms: [repeated, 'split at ,']
        takesValue: true
      --yes: {}
      -h: {}
      -n: {takesValue: true}
      -y: {}
      argument 0: {}
      required: [argument 0]
    schedules: &id004
      --help: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --namespace: {takesValue: true}
      -h: {}
      -n: {takesValue: true}
    stores: *id004
    take:
      --help: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --name: {takesValue: true}
      --namespace: {takesValue: true}
      --store: {takesValue: true}
      --timeout: {default: '1800', takesValue: true}
      --wait: {default: 'true'}
      -h: {}
      -n: {takesValue: true}
      argument 0: {}
      required: [argument 0]
  support-bundle:
    --help: {}
    --kubeconfig: {takesValue: true}
    --kubeconfig-context: {takesValue: true}
    --max-clusters: {default: '20', takesValue: true}
    --namespace: {takesValue: true}
    --output: {takesValue: true}
    -h: {}
    -n: {takesValue: true}
    -o: {takesValue: true}
    argument 0: {}
  topology: *id005
  upgrade:
    --help: {}
    -h: {}
    apply:
      --addon:
        forms: [repeated, 'split at ,']
        takesValue: true
      --bootstrap:
        forms: [repeated, 'split at ,']
        takesValue: true
      --contract: {default: v1beta2, takesValue: true}
      --control-plane:
        forms: [repeated, 'split at ,']
        takesValue: true
      --core:
        forms: [repeated]
        takesValue: true
      --env:
        forms: [repeated]
        takesValue: true
      --help: {}
      --image-repository: {takesValue: true}
      --image-tag: {takesValue: true}
      --infrastructure:
        forms: [repeated, 'split at ,']
        takesValue: true
      --ipam:
        forms: [repeated, 'split at ,']
        takesValue: true
      --keep-feature-level: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --runtime-extension:
        forms: [repeated, 'split at ,']
        takesValue: true
      --server-image-repository: {takesValue: true}
      --set:
        forms: [repeated]
        takesValue: true
      --upgrade-servers: {}
      --wait-provider-timeout: {default: '300', takesValue: true}
      --wait-providers: {}
      -b:
        forms: [repeated, 'split at ,']
        takesValue: true
      -c:
        forms: [repeated, 'split at ,']
        takesValue: true
      -h: {}
      -i:
        forms: [repeated, 'split at ,']
        takesValue: true
    check:
      --help: {}
      --image:
        forms: [repeated]
        takesValue: true
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --namespace: {takesValue: true}
      --output:
        enum: [JSON, YAML]
        takesValue: true
      --to: {takesValue: true}
      --via:
        forms: [repeated, 'split at ,']
        takesValue: true
      -h: {}
      -n: {takesValue: true}
      -o:
        enum: [JSON, YAML]
        takesValue: true
      argument 0: {}
      required: [argument 0]
    cluster:
      --dry-run: {}
      --help: {}
      --image:
        forms: [repeated]
        takesValue: true
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --namespace: {takesValue: true}
      --timeout: {default: '1800', takesValue: true}
      --to: {takesValue: true}
      --via:
        forms: [repeated, 'split at ,']
        takesValue: true
      --yes: {}
      -h: {}
      -n: {takesValue: true}
      -y: {}
      argument 0: {}
      required: [argument 0, --to]
    level:
      --force: {}
      --help: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --wait-provider-timeout: {default: '300', takesValue: true}
      -h: {}
      argument 0: {}
    plan:
      --env:
        forms: [repeated]
        takesValue: true
      --help: {}
      --image-repository: {takesValue: true}
      --image-tag: {takesValue: true}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --server-image-repository: {takesValue: true}
      --set:
        forms: [repeated]
        takesValue: true
      --upgrade-servers: {}
      --wait-provider-timeout: {default: '300', takesValue: true}
      -h: {}
    rollback:
      --data-restored: {}
      --force: {}
      --help: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --wait-provider-timeout: {default: '300', takesValue: true}
      -h: {}
    undo:
      --dry-run: {}
      --help: {}
      --image:
        forms: [repeated]
        takesValue: true
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --namespace: {takesValue: true}
      --snapshot: {takesValue: true}
      --timeout: {default: '1800', takesValue: true}
      --waive:
        forms: [repeated, 'split at ,']
        takesValue: true
      --yes: {}
      -h: {}
      -n: {takesValue: true}
      -y: {}
      argument 0: {}
      required: [argument 0]
  validate:
    --help: {}
    -h: {}
    cluster:
      --help: {}
      --kubeconfig: {takesValue: true}
      --kubeconfig-context: {takesValue: true}
      --load-balancer: {}
      --max-nodes: {default: '10', takesValue: true}
      --namespace: {takesValue: true}
      --output:
        enum: [JSON, YAML]
        takesValue: true
      --skip-volume: {}
      --storage-class: {takesValue: true}
      --test-image: {default: 'docker.io/library/busybox:1.35.0', takesValue: true}
      --timeout: {default: 5m, takesValue: true}
      -h: {}
      -n: {takesValue: true}
      -o:
        enum: [JSON, YAML]
        takesValue: true
      argument 0: {}
      required: [argument 0]
  version:
    --help: {}
    --output: {takesValue: true}
    -h: {}
    -o: {takesValue: true}
