// Knows where the API serves each kind.
import { CORE } from "../model/objects.js";
import { request } from "./http.js";

/** @typedef {{group: string, apiVersion: string, kind: string, resource: string}} Kind */

const core = (kind, resource) => ({ group: CORE, apiVersion: `${CORE}/v1beta2`, kind, resource });

export const CLUSTER = core("Cluster", "clusters");
export const CLUSTER_CLASS = core("ClusterClass", "clusterclasses");
export const SECRET = { group: "", apiVersion: "v1", kind: "Secret", resource: "secrets" };

/** @type {Map<string, Kind>} */
const served = new Map();

/** Reads discovery once. A kind gets the first version that serves it, which is the preferred one. */
export async function discoverKinds(signal) {
  if (served.size > 0) return;
  const accept = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
  for (const { metadata: { name: group }, versions } of (await request("/apis", { accept, signal })).items) {
    for (const { version, resources } of versions.toReversed()) {
      for (const { resource, responseKind: { kind } } of resources) {
        served.set(`${group}/${kind}`, { group, apiVersion: `${group}/${version}`, kind, resource });
      }
    }
  }
}

/** The kind of a reference or an object, if the API serves it. @returns {Kind | undefined} */
export const kindOf = ({ apiGroup, apiVersion, kind }) => served.get(`${apiGroup ?? apiVersion?.split("/")[0]}/${kind}`);

/** The path of a collection, or of one object. The namespace "*" means all. @param {Kind} kind */
export function pathOf(kind, namespace, name) {
  const scope = namespace === "*" ? "" : `/namespaces/${encodeURIComponent(namespace)}`;
  return `/${kind.group ? "apis" : "api"}/${kind.apiVersion}${scope}/${kind.resource}${name ? `/${encodeURIComponent(name)}` : ""}`;
}

/** The source of a {@link import("./collection.js").Collection}. @param {Kind} kind */
export const sourceOf = (kind, namespace, selectors) => ({ ...kind, path: pathOf(kind, namespace), selectors });
