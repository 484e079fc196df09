// Reads the cloud's parts out of the fields that providers report. A kind without rules of its own
// shows what the contract of Cluster API gives: the provider's ID, addresses and the endpoint.
import { CORE, follow, label } from "./objects.js";
import { domainOf } from "./tree.js";

/** @typedef {{type: string, id: string, note: string, domain: string}} Part */

const part = (type, id, notes = [], domain = "") => (id ? [{ type, id: String(id), note: [notes].flat().filter(Boolean).join(" · "), domain }] : []);
const lastSegment = (id) => id?.split("/").at(-1);

function awsNetwork({ spec = {}, status = {} }) {
  const { vpc = {}, subnets = [] } = spec.network ?? {};
  const { apiServerElb = {}, securityGroups = {} } = status.networkStatus ?? {};
  return [
    ...part("VPC", vpc.id, [vpc.cidrBlock, spec.region]),
    ...part("Internet gateway", vpc.internetGatewayId),
    ...part("Load balancer", apiServerElb.name, apiServerElb.scheme),
    ...Object.entries(securityGroups).flatMap(([role, group]) => part("Security group", group.id, role)),
    ...part("Bastion", status.bastion?.id, status.bastion?.publicIp),
    ...subnets.flatMap((subnet) => [
      ...part("Subnet", subnet.resourceID, [subnet.isPublic ? "public" : "private", subnet.cidrBlock], subnet.availabilityZone),
      ...part("NAT gateway", subnet.natGatewayId, [], subnet.availabilityZone),
    ]),
  ];
}

function azureNetwork({ spec = {} }) {
  const { vnet = {}, subnets = [], apiServerLB, nodeOutboundLB, controlPlaneOutboundLB } = spec.networkSpec ?? {};
  // Names are defaults from the start. Only an ID shows that the network exists.
  if (!vnet.id) return [];
  return [
    ...part("Resource group", spec.resourceGroup, spec.location),
    ...part("Virtual network", vnet.name, vnet.cidrBlocks),
    ...[apiServerLB, nodeOutboundLB, controlPlaneOutboundLB].flatMap((balancer) => part("Load balancer", balancer?.name, balancer?.type)),
    ...subnets.flatMap((subnet) => [
      ...part("Subnet", subnet.name, [subnet.role, ...(subnet.cidrBlocks ?? [])]),
      ...part("Security group", subnet.securityGroup?.name),
      ...part("NAT gateway", subnet.natGateway?.name),
    ]),
  ];
}

const RULES = new Map([
  ["AWSCluster", awsNetwork],
  ["AWSManagedControlPlane", (object) => [...part("EKS cluster", object.spec?.eksClusterName, object.status?.version), ...awsNetwork(object)]],
  ["AWSFargateProfile", ({ spec }) => part("Fargate profile", spec?.profileName, spec?.selectors?.map((selector) => selector.namespace))],
  ["IPAddressClaim", ({ spec, status }) => part("IPAddress", status?.addressRef?.name, spec?.poolRef?.name)],
  ["AzureCluster", azureNetwork],
  ["VSphereCluster", ({ spec, status }) => part("vCenter", spec?.server, status?.vCenterVersion)],
  ["MaasCluster", ({ status }) => part("DNS name", status?.network?.dnsName)],
  ["AWSMachine", ({ spec, status }) => part("Instance", lastSegment(spec?.providerID), [spec?.instanceType, status?.instanceState])],
  ["AzureMachine", ({ spec, status }) => part("Virtual machine", lastSegment(spec?.providerID), [spec?.vmSize, status?.vmState])],
  ["VSphereMachine", ({ spec }) => part("Virtual machine", lastSegment(spec?.providerID), spec?.numCPUs && `${spec.numCPUs} CPUs`)],
  ["MaasMachine", ({ spec, status }) => part("Machine", lastSegment(spec?.providerID), [status?.hostname, status?.machineState])],
]);

const byContract = ({ spec }) => [spec?.providerID, ...(spec?.providerIDList ?? [])].flatMap((id) => part("Host", lastSegment(id)));

/** The parts of an object, or of the infrastructure object that it refers to. @returns {Part[]} */
export function partsOf(object, objects) {
  // The infrastructure pool lists all instances, and a Machine is one of them.
  if (object.kind === "Machine" && label(object, `${CORE}/pool-name`) !== undefined) return byContract(object);
  const source = follow(objects, object.spec?.infrastructureRef ?? object.spec?.template?.spec?.infrastructureRef) ?? object;
  return (RULES.get(source.kind) ?? byContract)(source);
}

/** A Machine that asked for no failure domain still is in one. On AWS the provider's ID names it. */
export const locateMachine = (machine) => domainOf(machine) || (/^aws:\/\/\/([^/]+)\//.exec(machine.spec?.providerID ?? "")?.[1] ?? "");
