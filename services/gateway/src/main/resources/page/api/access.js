// Gets a personal, short-lived kubeconfig. The private key is made here, and goes only into the file.
import { condition, isTrue, OPERATIONS } from "../model/objects.js";
import { Collection } from "./collection.js";
import { request } from "./http.js";
import { kindOf, pathOf, sourceOf } from "./kinds.js";

const PATIENCE_MILLIS = 30_000;

export const ACCESS_ROLES = ["view", "edit", "admin"];
export const ACCESS_ROLE = { group: OPERATIONS, resource: "accessroles" };
export const accessGrantKind = () => kindOf({ apiGroup: OPERATIONS, kind: "AccessGrant" });

async function pem(label, format, key) {
  const text = btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.exportKey(format, key))));
  return `-----BEGIN ${label}-----\n${text.match(/.{1,64}/g).join("\n")}\n-----END ${label}-----\n`;
}

function awaitGrant({ namespace, name, uid }) {
  const stop = new AbortController();
  return new Promise((resolve, reject) => {
    let state = "the request is still pending";
    setTimeout(() => reject(new Error(`No credential was issued: ${state}`)), PATIENCE_MILLIS);
    const grants = new Collection(sourceOf(accessGrantKind(), namespace, { fieldSelector: `metadata.name=${name}` }), stop.signal, () => {
      const grant = grants.items.get(uid);
      state = condition(grant, "Ready")?.message ?? state;
      if (isTrue(grant, "Ready")) resolve(grant.status);
      if (isTrue(grant, "Stalled")) reject(new Error(state));
    });
  }).finally(() => stop.abort());
}

/** The text of a kubeconfig with the management plane's default lifetime. */
export async function personalKubeconfig({ namespace, name }, role) {
  const keys = await crypto.subtle.generateKey({ name: "ECDSA", namedCurve: "P-256" }, true, ["sign"]);
  const kind = accessGrantKind();
  const spec = { clusterName: name, role, publicKey: await pem("PUBLIC KEY", "spki", keys.publicKey) };
  const body = { apiVersion: kind.apiVersion, kind: kind.kind, metadata: { name: `${name}-${crypto.randomUUID().slice(0, 8)}` }, spec };
  const granted = await awaitGrant((await request(`${pathOf(kind, namespace)}?fieldManager=page`, { method: "POST", body })).metadata);
  const id = `${namespace}/${name}/${role}`;
  const cluster = { server: granted.server, "tls-server-name": granted.serverName, "certificate-authority-data": btoa(granted.authorities) };
  const user = { "client-certificate-data": btoa(granted.certificate), "client-key-data": btoa(await pem("PRIVATE KEY", "pkcs8", keys.privateKey)) };
  const parts = { clusters: [{ name: id, cluster }], users: [{ name: id, user }], contexts: [{ name: id, context: { cluster: id, user: id } }] };
  return JSON.stringify({ apiVersion: "v1", kind: "Config", "current-context": id, ...parts }, undefined, 2);
}
