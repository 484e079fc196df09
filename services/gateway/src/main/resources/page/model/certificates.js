// Lists the certificates of a fleet by their end dates.
import { compareText, CORE, OPERATIONS } from "./objects.js";

const DAY_MILLIS = 86_400_000;
const NAMES = { ca: "Cluster CA", etcd: "etcd CA", proxy: "Front-proxy CA", kubeconfig: "Administrator's kubeconfig", "apiserver-etcd-client": "etcd client" };

const entry = ({ metadata }, title, holder, end) => ({ namespace: metadata.namespace, cluster: metadata.labels?.[`${CORE}/cluster-name`], title, holder, end: Date.parse(end) });

function ofSecrets(controlPlane) {
  const { annotations, labels } = controlPlane.metadata;
  const ends = (annotations?.[`${OPERATIONS}/certificate-ends`] ?? "").split(",").map((pair) => pair.split("="));
  return ends.map(([suffix, end]) => entry(controlPlane, NAMES[suffix] ?? suffix, `Secret ${labels?.[`${CORE}/cluster-name`]}-${suffix}`, end));
}

const ofMachine = (machine) => entry(machine, "Control-plane machine", `Machine ${machine.metadata.name}`, machine.status?.certificatesExpiryDate);

/** The earliest end comes first. */
export const certificatesOf = (controlPlanes, machines) =>
  [...controlPlanes.flatMap(ofSecrets), ...machines.map(ofMachine)].filter(({ end }) => end).sort((a, b) => a.end - b.end || compareText(a.holder, b.holder));

export function timeLeft(end, now) {
  const days = Math.floor((end - now) / DAY_MILLIS);
  return { tone: days < 7 ? "bad" : days < 30 ? "warn" : "good", title: days < 0 ? "Ended" : `${days.toLocaleString("en")} d left` };
}
