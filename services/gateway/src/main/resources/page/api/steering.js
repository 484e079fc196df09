// Writes the annotations by which users steer a RolloutPolicy.
import { request } from "./http.js";
import { kindOf, pathOf } from "./kinds.js";

const TRIES = 20;

/** Starts again if the policy changes meanwhile, so that no other user's skip is lost. */
export async function steer(policy, annotationsFor) {
  const path = pathOf(kindOf(policy), policy.metadata.namespace, policy.metadata.name);
  for (let attempt = 1; ; attempt++) {
    const stored = await request(path);
    const metadata = { resourceVersion: stored.metadata.resourceVersion, annotations: annotationsFor(stored) };
    try {
      return await request(`${path}?fieldManager=page`, { method: "PATCH", type: "application/merge-patch+json", body: { metadata } });
    } catch (error) {
      if (error.code !== 409 || attempt === TRIES) throw error;
    }
  }
}
