// The page keeps its whole position in the fragment of its address, so every view has a link.

/** @typedef {{view: "fleet" | "cluster" | "create" | "rollouts" | "certificates" | "safety", namespace?: string, name?: string, query: Record<string, string>}} Route */

/** @returns {Route} */
export function parseRoute(hash) {
  const [, path, search] = /^#?\/?([^?]*)\??(.*)$/s.exec(hash);
  const query = Object.fromEntries(new URLSearchParams(search));
  const cluster = /^clusters\/([a-z0-9][a-z0-9-]*)\/([a-z0-9][a-z0-9.-]*)$/.exec(path);
  if (cluster) return { view: "cluster", namespace: cluster[1], name: cluster[2], query };
  if (["rollouts", "certificates", "safety"].includes(path)) return { view: path, query };
  return { view: path === "new" ? "create" : "fleet", query };
}

/** Leaves out empty parameters. @param {Route} route */
export function formatRoute({ view, namespace, name, query = {} }) {
  const path = { fleet: "", create: "new", rollouts: "rollouts", certificates: "certificates", safety: "safety", cluster: `clusters/${namespace}/${name}` }[view];
  const search = new URLSearchParams(Object.entries(query).filter(([, value]) => value)).toString();
  return `#/${path}${search && "?"}${search.replaceAll("%2F", "/").replaceAll("%3A", ":")}`;
}

/** @param {Route} route @returns {Route} */
export const withQuery = (route, changes) => ({ ...route, query: { ...route.query, ...changes } });
