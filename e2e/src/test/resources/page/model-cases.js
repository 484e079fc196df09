// Cases for the page's pure modules. PageTest runs this text as the body of an async function in the browser.
const names = ["certificates", "changes", "faults", "filters", "objects", "parts", "rollouts", "route", "safeguards", "schema-form", "state", "summary", "timeline", "tree", "versions", "waiting", "words"];
const model = Object.assign({}, ...(await Promise.all(names.map((name) => import(`/page/model/${name}.js`)))));

const results = [];
function test(name, body) {
  try {
    body();
    results.push({ name, failure: "" });
  } catch (error) {
    results.push({ name, failure: error.stack });
  }
}
function same(found, wanted) {
  const text = (value) => JSON.stringify(value instanceof Map ? [...value] : value);
  if (text(found) !== text(wanted)) throw new Error(`wanted ${text(wanted)}, found ${text(found)}`);
}

const NOW = Date.parse("2026-01-01T12:00:00Z");
const ago = (minutes) => new Date(NOW - minutes * 60_000).toISOString();
const is = (type, status, minutes = 1, reason = "", message = "") => ({ type, status, reason, message, lastTransitionTime: ago(minutes) });
const owner = (kind, name) => ({ ownerReferences: [{ kind, name, controller: true }] });
const object = (kind, name, spec = {}, conditions = [], metadata = {}, status = {}) => ({
  apiVersion: "cluster.x-k8s.io/v1beta2",
  kind,
  metadata: { name, namespace: "team", uid: `uid-${name}`, generation: 3, creationTimestamp: ago(5), ...metadata },
  spec,
  status: { conditions, ...status },
});
const RUNNING = [is("Available", "True", 4), is("ControlPlaneInitialized", "True", 4)];
const MACHINE_FAULT = is("FaultFree", "False", 1, "MachineHasFault", "Machine a: m9.huge is not offered");
const cluster = (conditions = RUNNING, spec = {}, metadata = {}, status = {}) =>
  object("Cluster", "shop", { infrastructureRef: { kind: "AWSCluster", name: "shop" }, ...spec }, conditions, metadata, status);
const joined = (name, conditions = [is("Ready", "True")], spec = {}, metadata = {}) => object("Machine", name, spec, conditions, metadata, { nodeRef: { name } });
const health = (...args) => model.summarize(cluster(...args), NOW).health;
const outline = (node) => (node.children.length > 0 ? { [node.key]: node.children.map(outline) } : node.key);

test("an address survives the way there and back", () => {
  const route = { view: "cluster", namespace: "team", name: "shop", query: { at: ago(1), object: "Machine/a", q: "a&b=c #+" } };
  same(model.parseRoute(model.formatRoute(route)), route);
  same(model.parseRoute("#/clusters/../secrets").view, "fleet");
});

test("the cause of a nested message is its innermost item", () => {
  same(model.cause("* Machine a:\n  * NodeHealthy:\n    * Node.Ready: down\n* Machine b: x"), "Node.Ready: down");
});

test("a cluster is being created until it was available once, unless that takes too long", () => {
  const conditions = [is("Available", "False", 5), is("ControlPlaneInitialized", "True", 2)];
  same(health(conditions), "creating");
  same(health(conditions, {}, { creationTimestamp: ago(60) }), "failing");
});

test("a refusal of the cloud is trouble at once", () => {
  same(health([is("InfrastructureReady", "False", 0, "Unauthorized", "no credentials")]), "failing");
});

test("a new machine is a change, and a broken machine is trouble", () => {
  same(health([...RUNNING, is("WorkerMachinesReady", "Unknown", 1, "ReadyUnknown", "* Machine a:\n  * NodeHealthy: Waiting for a Node")]), "ready");
  same(health([...RUNNING, is("WorkerMachinesReady", "False", 1, "NotReady"), MACHINE_FAULT]), "degraded");
  same(health([...RUNNING, is("WorkerMachinesReady", "False", 30, "NotReady", "* Machine a: unknown words")]), "degraded");
  same(health([...RUNNING, is("ControlPlaneAvailable", "False")]), "failing");
});

test("a cluster is not finished while Reconciling says so", () => {
  const behind = [is("Reconciling", "True", 1, "Reconciling"), is("ControlPlaneMachinesUpToDate", "False", 1, "NotUpToDate")];
  const found = model.summarize(cluster([...RUNNING, ...behind]), NOW);
  same(found.activity, "Reconciling");
});

test("an upgrade shows apart from health, with its progress", () => {
  const rolling = is("RollingOut", "True", 1, "RollingOut");
  const versions = [{ version: "v1.9.0", replicas: 3 }, { version: "v1.10.0+build", replicas: 1 }];
  const status = { controlPlane: { desiredReplicas: 1, replicas: 1, upToDateReplicas: 1 }, workers: { desiredReplicas: 3, replicas: 4, upToDateReplicas: 1, versions } };
  const found = model.summarize(cluster([...RUNNING, rolling], {}, {}, status), NOW, "", { unfinished: true });
  same([found.health, found.activity, found.oldestVersion, found.version], ["ready", "Upgrading workers, 1 of 3", "v1.9.0", "v1.10.0"]);
});

test("a Cluster without a topology has the version of its control plane", () => same(model.summarize(cluster(), NOW, "v1.2.3").version, "v1.2.3"));

test("a new cluster whose first host the cloud refuses is failing", () => {
  const found = model.summarize(cluster([is("ControlPlaneMachinesReady", "False", 1, "NotReady"), MACHINE_FAULT]), NOW);
  same([found.health, found.problem], ["failing", MACHINE_FAULT.message]);
});

test("a cluster named capacity-test is not failing while it is created, nor degraded while it scales", () => {
  const waiting = is("WorkerMachinesReady", "False", 1, "NotReady", "* Machine capacity-test-md-0-x7k2p:\n  * NodeHealthy: Waiting for a Node");
  same([[waiting], [...RUNNING, waiting]].map((conditions) => health(conditions, {}, { name: "capacity-test" })), ["creating", "ready"]);
});

test("a rollout of Machines with the cluster's version is no upgrade", () => {
  const status = { workers: { versions: [{ version: "v1.10.0-eks-1", replicas: 2 }] } };
  const found = model.summarize(cluster([...RUNNING, is("RollingOut", "True")], {}, {}, status), NOW, "v1.10", { unfinished: true });
  same([found.activity, found.oldestVersion], ["Rolling out", "v1.10"]);
});

test("a kind that no provider serves is trouble at once, and a missing report of machine-svc is none", () => {
  const unserved = [is("InfrastructureReady", "False", 0, "ObjectDoesNotExist"), is("FaultFree", "False", 0, "KindNotServed")];
  same(health(unserved), "failing");
  same(["WorkersAvailable", "Available"].map((type) => model.isFault(is(type, "Unknown", 0, "InternalError"))), [false, true]);
});

test("the catalogue tells the faults, and the name tells those of other providers", () => {
  const reasons = ["CredentialsNotFound", "ImageMissing", "OddFailed", "ProbeFailed", "Throttled", "Odd", "constructor"];
  same(reasons.filter((reason) => model.isFault(is("Ready", "False", 0, reason))), reasons.slice(0, 3));
  same([is("Ready", "Unknown", 0, "OddFailed"), { ...is("Ready", "False", 0, "Odd"), severity: "Error" }].map(model.isFault), [false, true]);
});

test("the fault of a Machine does not make its owner a failure", () => {
  same(model.stateOf(object("MachineDeployment", "md", {}, [is("Available", "True"), MACHINE_FAULT]), new Map()).title, "Ready");
});

test("only the act of a request is left out of the history", () => {
  const reasons = (level) => model.describeEntry({ type: "Changed", level, acts: [{ reason: "Scaled", message: "any words" }] }).reasons;
  same([reasons("request"), reasons("act")], [[], ["Any words"]]);
});

test("trouble comes first, and a search takes every word and labels", () => {
  const rows = [
    cluster(RUNNING, {}, { name: "a", labels: { tier: "Gold" } }),
    cluster(RUNNING, { paused: true }, { name: "b" }),
    cluster([...RUNNING, is("ControlPlaneAvailable", "False")], {}, { name: "c" }),
  ].map((one) => model.summarize(one, NOW));
  const shown = (query) => model.arrange(model.search(rows, query), query).map((row) => row.name).join("");
  same([{}, { show: "trouble" }, { q: "aws tier=gold" }, { provider: "Azure" }, { sort: "-name" }, { sort: "constructor" }].map(shown), ["cba", "c", "a", "", "cba", "cba"]);
});

test("all kinds of a provider give it the same name", () => {
  const named = (...kinds) => [...new Set(kinds.map((kind) => model.providerOf(kind)))];
  same(named("AzureCluster", "AzureManagedCluster", "AzureASOManagedCluster", "AzureASOManagedClusterTemplate"), ["Azure"]);
  same(named("AWSCluster", "AWSManagedCluster", "AWSManagedControlPlane"), ["AWS"]);
  same(named("DockerCluster", "DevCluster"), ["Docker"]);
  same(named("VSphereCluster", "MaasCluster", "AzureStackHCICluster", undefined), ["vSphere", "MAAS", "AzureStackHCI", ""]);
});

test("few of 3,000 rows are drawn, also after the list has shrunk", () => {
  same(model.visibleRange(3000, 40, 40_000, 800), { from: 992, to: 1028 });
  same(model.visibleRange(5, 40, 40_000, 800), { from: 0, to: 5 });
});

test("a step shows its deadline, and its advice only once the gateway calls it overdue", () => {
  const next = [{ text: "Relax their disruption budget", command: "kubectl describe machine a -n team", effect: "Look" }];
  const promised = { need: "Time", text: "Machine a drains", since: ago(40), deadline: ago(1), responsible: "the Pods", next };
  const overdue = { ...promised, need: "Repair", overdue: true };
  const shown = [promised, overdue].map((wait) => model.toNotice(wait, new Map()));
  same(shown.map((found) => [found.tone, found.due.overdue, found.next]), [["busy", false, []], ["bad", true, next]]);
  const waits = [promised, { need: "Repair", hold: promised }, overdue, { ...promised, deadline: ago(-1) }, { need: "Time" }, undefined];
  same(waits.map((wait) => model.hasExpired(wait, NOW)), [true, true, false, false, false, false]);
});

test("the sentence links only to an object that the page has, and names kinds that were not read", () => {
  const notice = (key) => model.toNotice({ need: "Repair", text: "x", object: key, unread: ["AWSMachine"] }, model.indexObjects([joined("a")]));
  same(["Machine/a", "Machine/b"].map((key) => notice(key).subject), ["Machine/a", undefined]);
  same([notice("").tone, notice("").detail.endsWith("AWSMachine")], ["bad", true]);
});

test("the tree follows owners and references, also of unknown kinds, and drops emptied sets", () => {
  const objects = model.indexObjects([
    cluster(),
    object("MachinePool", "pool", { template: { spec: { infrastructureRef: { kind: "NewPool", name: "p" } } } }),
    object("NewPool", "p"),
    object("MachineDeployment", "md"),
    object("MachineSet", "old", { replicas: 0 }, [], owner("MachineDeployment", "md")),
    joined("leaving", [], {}, owner("MachineSet", "old")),
    object("AWSCluster", "shop"),
  ]);
  same(outline(model.buildTree(objects.get("Cluster/shop"), objects)), {
    "Cluster/shop": ["AWSCluster/shop", { "MachineDeployment/md": ["Machine/leaving"] }, { "MachinePool/pool": ["NewPool/p"] }],
  });
});

test("a pool keeps its infrastructure, and each of its Machines shows one host", () => {
  const infrastructureRef = { kind: "NewPool", name: "p" };
  const machine = joined("m", undefined, { infrastructureRef, providerID: "x:///i-1" }, { ...owner("MachinePool", "pool"), labels: { "cluster.x-k8s.io/pool-name": "pool" } });
  const pool = object("MachinePool", "pool", { template: { spec: { infrastructureRef } } });
  const objects = model.indexObjects([cluster(), pool, object("NewPool", "p", { providerIDList: ["x:///i-1", "x:///i-2"] }), machine]);
  same(outline(model.buildTree(objects.get("Cluster/shop"), objects)), { "Cluster/shop": [{ "MachinePool/pool": ["Machine/m", "NewPool/p"] }] });
  same(model.partsOf(machine, objects).map((part) => part.id), ["i-1"]);
});

test("a managed control plane has no size, and its upgrade is one step", () => {
  const plane = object("AWSManagedControlPlane", "eks", { version: "v1.35.3" }, [], {}, { version: "1.34" });
  const controlPlaneRef = { kind: plane.kind, name: "eks" };
  for (const root of [cluster(RUNNING, { controlPlaneRef }), cluster(RUNNING, { controlPlaneRef, topology: { version: "v1.35.3" } })]) {
    const objects = model.indexObjects([root, plane]);
    same(model.scalableGroups(root, objects), []);
    same(model.rolloutProgress(model.buildTree(root, objects), objects).map((row) => [row.from, row.done, row.desired]), [["1.34", 0, 1]]);
  }
});

test("AKS counts patch releases, may be ahead, and shows its embedded resources", () => {
  const resources = [{ kind: "ManagedCluster", metadata: { name: "aks" }, spec: { azureName: "shop" } }];
  for (const [version, behind] of [["v1.35.9", 1], ["v1.35.10", 0], ["v1.36.0", 0]]) {
    const status = { version, resources: [{ ready: true, resource: { kind: "ManagedCluster", name: "aks" } }] };
    const plane = object("AzureASOManagedControlPlane", "aks", { version: "1.35.10", resources }, [], {}, status);
    const root = cluster(RUNNING, { controlPlaneRef: { kind: plane.kind, name: "aks" } });
    const objects = model.indexObjects([root, plane]);
    same(model.rolloutProgress(model.buildTree(root, objects), objects).length, behind);
    same(model.partsOf(plane, objects).map(({ type, id, note }) => [type, id, note]), [["AKS cluster", "shop", version]]);
  }
});

test("Fargate profiles and address claims are followed only where they can exist", () => {
  const kinds = (found) => model.attachedKindsOf(found).map(({ kind }) => kind);
  same(kinds(object("AWSManagedControlPlane", "eks")), ["AWSFargateProfile"]);
  same(kinds(object("VSphereMachine", "m", { network: { devices: [{ addressesFromPools: [{ name: "p" }] }] } })), ["IPAddressClaim"]);
  same(kinds(object("VSphereMachine", "m", { network: { devices: [{ dhcp4: true }] } })), []);
});

test("add-ons come last in the tree, with their state and their deployed version", () => {
  const root = cluster();
  const addon = (name, version, ready) => object("HelmReleaseProxy", name, { version: "2.0" }, [ready], owner("Cluster", "shop"), { version });
  const addons = [addon("a", "2.0", is("Ready", "True")), addon("b", "1.0", is("Ready", "False", 1, "HelmInstallOrUpgradeFailed")), addon("c", undefined, is("Ready", "False", 1, "HelmReleasePending"))];
  const { children } = model.buildTree(root, model.indexObjects([root, ...addons, object("MachineHealthCheck", "z")]));
  same(children.slice(1).map((node) => [model.describeVersion(node.object), node.state.title]), [["2.0", "Ready"], ["1.0 → 2.0", "Failed"], ["→ 2.0", "Waiting"]]);
});

test("an upgrade counts ready machines of the new version, and says which group waits", () => {
  const group = (name, version) => object("MachineDeployment", name, { replicas: 2, template: { spec: { version } } });
  const machine = (name, of, version) => joined(name, undefined, { version }, owner("MachineDeployment", of));
  const root = cluster(RUNNING, { topology: { version: "v2" } });
  const objects = model.indexObjects([root, group("a", "v2"), group("b", "v1"), machine("a1", "a", "v1"), machine("a2", "a", "v2"), machine("b1", "b", "v1")]);
  same(model.rolloutProgress(model.buildTree(root, objects), objects).map((row) => [row.from, row.done, row.queued]), [["v1", 1, false], ["v1", 0, true]]);
});

test("machines are in their failure domains, and empty domains show", () => {
  const root = cluster(RUNNING, {}, {}, { failureDomains: [{ name: "z2" }, { name: "z1" }] });
  const objects = model.indexObjects([joined("a", undefined, { providerID: "aws:///z1/i-1" }), joined("b")]);
  same(model.machinesByDomain(root, objects, model.locateMachine).map(({ name, machines }) => [name, machines.length]), [["z1", 1], ["z2", 0], ["", 1]]);
});

const hosts = { type: "array", items: { type: "object", properties: { name: { type: "string" }, port: { type: "integer" } } } };
const CLASS = {
  metadata: { name: "small", namespace: "classes" },
  spec: {
    variables: Object.entries({
      size: { type: "integer", default: 2 },
      spot: { type: "boolean" },
      zones: { type: "array", items: { type: "string" } },
      tags: { type: "object", additionalProperties: { type: "string" } },
      proxy: { type: "object", properties: { hosts } },
      free: { type: "object", "x-kubernetes-preserve-unknown-fields": true },
      region: { type: "string", enum: ["a", "b"] },
    }).map(([name, openAPIV3Schema]) => ({ name, required: name === "region" || name === "size", schema: { openAPIV3Schema } })),
  },
};
const VALUES = Object.entries({
  region: "b", size: 0, spot: false, zones: ["x", "y"], tags: { a: "b=c" }, proxy: { hosts: [{ name: "h", port: 1 }, { name: "007" }] }, free: { any: [1] },
}).map(([name, value]) => ({ name, value }));
const read = (draft) => model.readVariables(model.variableFields(CLASS, draft), draft);

test("variables of every type survive the form", () => same(read(model.draftOf(CLASS, VALUES)).variables, VALUES));

test("values that a class lists are choices, also in a list and in alternatives", () => {
  const schemas = { tier: { type: "string", oneOf: [{ enum: ["a"] }, { enum: ["b"] }] }, open: { type: "string", anyOf: [{ enum: ["a"] }, { pattern: "^x" }] },
    zones: { type: "array", items: { type: "string", enum: ["x", "y"] } } };
  const listing = { spec: { variables: Object.entries(schemas).map(([name, openAPIV3Schema]) => ({ name, schema: { openAPIV3Schema } })) } };
  const values = [{ name: "tier", value: "b" }, { name: "zones", value: ["y"] }];
  const draft = model.draftOf(listing, values);
  const [tier, open, zones] = model.variableFields(listing, draft);
  same([tier.choices, open.control, zones.fields[0].choices], [["a", "b"], "text", ["x", "y"]]);
  same(model.readVariables([tier, open, zones], draft).variables, values);
});

test("the recommended version is one that the class lists", () => {
  const known = { recommended: "v1.35.7", releases: ["v1.35.7", "v1.36.3"] };
  same(model.versionChoices(undefined, known), { recommended: "v1.35.7", versions: ["v1.36.3", "v1.35.7"], binding: false });
  same(model.versionChoices(["v1.35.1", "v1.35.3", "v1.36.0"], known).recommended, "v1.35.3");
  same(model.versionChoices(["v1.33.9", "v1.34.6"], known).recommended, "v1.34.6");
});

test("an empty field leaves the default to the class, and wrong text is refused at its field", () => {
  same([...read(new Map()).errors.keys()], ["region"]);
  const draft = new Map([["region", '"a"'], ["size", "1.5"], ["tags", "a"], ["proxy.hosts", "1"], ["proxy.hosts[0].port", "x"], ["free", "{"]]);
  same([...read(draft).errors.keys()], ["size", "tags", "proxy.hosts[0].port", "free"]);
});

test("later items move up when one is removed", () => {
  const draft = model.draftOf(CLASS, VALUES);
  model.removeItem(draft, model.variableFields(CLASS, draft).find(({ name }) => name === "proxy").fields[0], 0);
  same(read(draft).variables.find(({ name }) => name === "proxy").value, { hosts: [{ name: "007" }] });
});

test("a refusal goes to the input with the longest matching field", () => {
  const inputs = ["proxy", "proxy.hosts[0].port"].map((id) => ({ id, fields: [model.variableField(id)] }));
  const refusals = [{ field: "spec.topology.variables[proxy].value.hosts[0].port", message: "too low" }, { field: "spec.other", message: "wrong" }];
  same(model.placeRefusals(refusals, inputs), [["proxy.hosts[0].port", ["too low"]], ["", ["spec.other: wrong"]]]);
});

test("a topology scales through its Cluster, and only if nobody has changed that since the plan", () => {
  const root = cluster(RUNNING, { topology: { workers: { machineDeployments: [{ name: "a", replicas: 1 }, { name: "b", replicas: 1 }] } } });
  const [change, ...more] = model.scale(model.scalableGroups(root, new Map()), new Map([["machineDeployments/a", 1], ["machineDeployments/b", 4]]));
  same([change.kind, more, change.patch.map(({ op, path, value }) => `${op} ${path} ${value}`)], [
    "Cluster", [], ["test /metadata/uid uid-shop", "test /metadata/generation 3", "add /spec/topology/workers/machineDeployments/1/replicas 4"],
  ]);
});

test("a change of one variable keeps the others", () => {
  const root = cluster(RUNNING, { topology: { variables: [{ name: "a", value: 1 }, { name: "b", value: 2 }] } });
  same(model.setVariables(root, [{ name: "a", value: 5 }], new Set(["a"]))[0].patch.at(-1).value, [{ name: "a", value: 5 }, { name: "b", value: 2 }]);
  same(model.setVariables(root, [{ name: "a", value: 1 }], new Set(["a"])), []);
});

test("entries that come late or twice find their place", () => {
  const entry = (id, minutes) => ({ id, at: ago(minutes) });
  const merged = model.mergeEntries([entry("10", 1), entry("8", 3)], [entry("11", 2), entry("9", 1), entry("8", 3)]);
  same(merged.map(({ id }) => id), ["10", "9", "11", "8"]);
  same([-1, 1].map((direction) => model.neighbour(merged, Date.parse(ago(2)), direction)), [ago(3), ago(1)]);
});

const operation = (...parts) => ({ ...object(...parts), apiVersion: "operations.clusterapi.io/v1alpha1" });

test("a held or refused rotation is not shown as running", () => {
  const held = [is("Ready", "False", 1, "Held")];
  const says = (conditions, status) => model.rotationNotice(model.indexObjects([operation("CredentialRotation", "k", {}, conditions, {}, status)]))?.text;
  same(says(held, { phase: "Checking" }), "A credential rotation is on hold");
  same(says([is("Ready", "False")], { phase: "Refused", finishedAt: ago(1) }), "A credential rotation was rejected");
  same(says([is("Ready", "True")], { phase: "Completed", finishedAt: ago(1) }), undefined);
});

test("a late or failed snapshot is a problem of its own, and leaves the control plane ready", () => {
  const root = cluster(RUNNING, { controlPlaneRef: { kind: "KubeadmControlPlane", name: "z" } });
  for (const [reason, tone] of [["SnapshotLate", "warn"], ["SnapshotFailed", "bad"]]) {
    const plane = object("KubeadmControlPlane", "z", {}, [is("Available", "True"), is("EtcdSnapshotsCurrent", "False", 1, reason)]);
    const objects = model.indexObjects([root, plane]);
    same([model.snapshotProblem(root, objects).tone, model.stateOf(plane, objects).tone], [tone, "good"]);
  }
});

test("a failed snapshot counts until a later one, and is no part of the tree", () => {
  const root = cluster(RUNNING);
  const failed = operation("EtcdSnapshot", "a", {}, [is("Stalled", "True")]);
  const beside = (minutes) => model.indexObjects([root, failed, operation("EtcdSnapshot", "b", {}, [is("Ready", "True")], {}, { takenAt: ago(minutes), clusterUID: root.metadata.uid })]);
  same([9, 1].map((minutes) => model.snapshotProblem(root, beside(minutes))?.subject), ["EtcdSnapshot/a", undefined]);
  same([model.newestSnapshot(root, beside(9)).metadata.name, model.buildTree(root, beside(9)).children], ["b", []]);
});

test("a selector needs all its labels and expressions", () => {
  const labelled = object("Cluster", "c", {}, [], { labels: { tier: "prod" } });
  const by = (key) => ["In", "NotIn", "Exists", "DoesNotExist"].map((operator) => model.selects({ matchExpressions: [{ key, operator, values: ["prod"] }] }, labelled));
  same([by("tier"), by("constructor")], [[true, false, true, false], [false, true, false, true]]);
  same([{}, { matchLabels: { tier: "prod" } }, { matchLabels: { tier: "prod", a: "b" } }].map((selector) => model.selects(selector, labelled)), [true, true, false]);
});

const OPS = "operations.clusterapi.io";
const held = (name, state = "Held") => model.summarize(cluster(RUNNING, {}, { name }), NOW, "", {
  standing: { policy: "team/fleet", stage: "prod", state, change: "c1", machines: 3 },
  waiting: { message: "waits for stage canary" },
  unfinished: true,
});
const policy = (skip, status) => object("RolloutPolicy", "fleet", { stages: [{ name: "prod", clusterSelector: {} }] }, [], { annotations: { [`${OPS}/skip`]: skip } }, status);

test("a held cluster is healthy", () => same(held("shop").health, "ready"));

test("of thousands of clusters, a stage lists the failed first, and none whose state is unknown", () => {
  const free = model.summarize(cluster(), NOW, "", { standing: { state: "UpToDate" } });
  const unanswered = model.summarize(cluster(RUNNING, {}, { name: "new" }), NOW);
  const rows = [free, unanswered, ...Array.from({ length: 5000 }, (_, i) => held(`c${i}`, { 7: "Skipped", 4000: "Failed" }[i]))];
  const { rollouts, others } = model.arrangeRollouts([policy("")], rows);
  same(rollouts[0].stages[0].members.slice(0, 3).map(({ row, state }) => `${row.name} ${state}`), ["c4000 Failed", "c7 Skipped", "c0 Held"]);
  same(others.map(({ row }) => row.name), ["shop"]);
  same(model.search(rows, { q: "stage:team/fleet/prod/" }).length, 5000);
});

const { RolloutsScreen } = await import("/page/views/rollouts.js");
const { render } = await import("/page/lit/lit-html.js");

test("a stage of thousands of clusters draws a few, and a search finds any other", () => {
  const rows = Array.from({ length: 5000 }, (_, i) => held(`c${i}`));
  const rollouts = { loaded: true, policies: new Map([["team/fleet", { summary: { state: "InProgress" } }]]) };
  const screen = new RolloutsScreen({ loaded: true, rollouts, rows: () => rows, shared: (kind) => ({ loaded: true, items: kind === "RolloutPolicy" ? [policy("")] : [] }) });
  const root = document.createElement("div");
  const links = (query) => {
    render(screen.view({ query }, NOW), root);
    return [...root.querySelectorAll(".members a")].map((link) => link.textContent);
  };
  same(links({}).slice(7), ["c7", "4,992 more clusters"]);
  same(links({ q: "c4321" }), ["c4321"]);
});

const { LiveRollouts } = await import("/page/api/live-rollouts.js");

/** The requests, as numbers of clusters and policies, that each change of a fleet of 1,000 causes. */
async function countRolloutRequests() {
  const versioned = (name, resourceVersion = "1") => ({ metadata: { namespace: "team", name, resourceVersion } });
  const fleet = Array.from({ length: 1000 }, (_, i) => versioned(`c${i}`));
  let marks = {};
  let failures = 0;
  const sent = [];
  const live = new LiveRollouts(new AbortController().signal, () => {}, async ({ clusters, policies }) => {
    sent.push([clusters.length, policies.length]);
    if (failures-- > 0) throw new Error("down");
    return { clusters: Object.fromEntries(clusters.map((id) => [id, { standing: { state: marks[id] ?? "Held" } }])), policies: { "team/fleet": { marks } } };
  });
  const after = async (change, requests) => {
    change();
    const pause = () => new Promise((resolve) => setTimeout(resolve, 50));
    for (let turn = 0; turn < 8 || (sent.length < requests && turn < 200); turn++) await pause();
    return sent.splice(0);
  };
  return [
    await after(() => live.followClusters(fleet), 2),
    await after(() => live.followClusters([...fleet]), 0),
    await after(() => live.followClusters(fleet.with(3, versioned("c3", "2"))), 1),
    await after(() => {
      [marks, failures] = [{ "team/c7": "Skipped", "team/unknown": "Skipped" }, 1];
      live.followPolicies([versioned("fleet")]);
    }, 3),
    live.clusters.get("team/c7").standing.state,
  ];
}
const rolloutRequests = await countRolloutRequests();

test("a fleet asks about its rollouts in batches, then only about changes, and repeats a failed request", () => {
  same(rolloutRequests, [[[500, 0], [500, 0]], [], [[1, 0]], [[0, 1], [0, 1], [1, 0]], "Skipped"]);
});

test("a skip keeps the others, and an approval covers only what the user saw", () => {
  same(model.skipping("team/a", "c2", true)(policy("a=c1,ab")), { [`${OPS}/skip`]: "team/ab,team/a=c2" });
  same(model.skipping("team/a", "c2", false)(policy("a")), { [`${OPS}/skip`]: null });
  const approve = (changeToApprove) => {
    try {
      return Object.values(model.approving({ name: "prod", changeToApprove })(policy("", { stages: [{ name: "prod", changeToApprove: "new" }] })));
    } catch {
      return [];
    }
  };
  same([approve("new"), approve("old")], [["new"], []]);
});

test("certificates are listed by their ends, and a damaged date is left out", () => {
  const labels = { "cluster.x-k8s.io/cluster-name": "shop" };
  const annotations = { [`${OPS}/certificate-ends`]: "ca=2030-01-01T00:00:00Z,etcd=never,kubeconfig=2026-01-01T00:00:00Z" };
  const machines = [object("Machine", "m1", {}, [], { labels }, { certificatesExpiryDate: "2026-01-21T13:00:00Z" }), object("Machine", "new")];
  const found = model.certificatesOf([object("KubeadmControlPlane", "cp", {}, [], { labels, annotations })], machines);
  same(found.map(({ holder, end }) => [holder, model.timeLeft(end, NOW).tone]), [["Secret shop-kubeconfig", "bad"], ["Machine m1", "warn"], ["Secret shop-ca", "good"]]);
});

test("a fleet's row marks a pending deletion and a rotation that is halfway", () => {
  const shop = object("Cluster", "shop");
  const own = { clusterName: "shop", clusterUID: "uid-shop" };
  const rotation = (status) => object("CredentialRotation", "r", own, [], {}, status);
  const titles = (...orders) => model.orderMarks(shop, orders).map(({ title }) => title);
  same(titles(object("DeletionRequest", "d", own), rotation({ phase: "Switch" })), ["Deletion scheduled", "Rotation in Switch"]);
  same(titles(object("DeletionRequest", "d", { ...own, clusterUID: "earlier" }), rotation({ phase: "Checking" }), rotation({ phase: "Completed", finishedAt: ago(1) })), []);
});

return results;
