// Asks the API what the user may do, so that the page offers nothing else.
import { redraw } from "../views/redraw.js";
import { request } from "./http.js";

const REVIEWS = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
const RETRY_MILLIS = 3000;

/** @type {Map<string, boolean | undefined>} */
const answers = new Map();

/**
 * Whether the user has a right. It is undefined until the API has answered; the answer redraws the page.
 * @param {import("./kinds.js").Kind | undefined} kind
 */
export function may(verb, kind, namespace, name = "") {
  if (!kind) return false;
  const resourceAttributes = { verb, group: kind.group, resource: kind.resource, namespace: namespace === "*" ? "" : namespace, name };
  const key = JSON.stringify(resourceAttributes);
  if (!answers.has(key)) {
    answers.set(key, undefined);
    const body = { apiVersion: "authorization.k8s.io/v1", kind: "SelfSubjectAccessReview", spec: { resourceAttributes } };
    request(REVIEWS, { method: "POST", body })
      .then((review) => answers.set(key, review.status.allowed), () => setTimeout(() => answers.delete(key), RETRY_MILLIS))
      .then(redraw);
  }
  return answers.get(key);
}

export const forgetRights = () => answers.clear();
