// Signs in and out.
import { drawNow, redraw } from "../views/redraw.js";
import { onExpiry, request, sessionKey } from "./http.js";
import { keepTrying } from "./retry.js";
import { forgetRights } from "./rights.js";

const PATH = "/auth/session";
const RETURN_TO = "capi-return-to";
/** Set from a sign-out until the next sign-in, so that the issuer asks who is there. */
const SIGNED_OUT = "capi-signed-out";

export const session = {
  /** The gateway's description of the user; undefined while nobody is signed in. */
  user: undefined,
  /** The namespaces in which the user may list Clusters: names, or "*". */
  namespaces: [],
  /** Grows with each sign-in and sign-out. */
  serial: 0,
  /** Whether the page does not know yet who the user is. */
  checking: true,
  /** Whether the gateway offers OpenID Connect. */
  oidc: false,
  /** Why the user has to sign in again. */
  problem: "",
};

let checks = new AbortController();

function become(user, problem = "") {
  checks.abort();
  forgetRights();
  Object.assign(session, { user, problem, checking: false, serial: session.serial + 1 });
  session.namespaces = user?.allNamespaces ? ["*"] : (user?.namespaces ?? []);
  if (!user) {
    checks = new AbortController();
    keepTrying("the authentication methods", checks.signal, async () => {
      session.oidc = (await request("/auth/methods")).oidc;
      redraw();
      return true;
    });
  }
  redraw();
}

/** Asks who the stored session belongs to. Without a session, the sign-in view shows the problem. */
function resume(problem = "") {
  if (!sessionKey.get()) return become(undefined, problem);
  checks.abort();
  checks = new AbortController();
  const { signal } = checks;
  keepTrying("the session", signal, async () => {
    try {
      become(await request(PATH, { signal }));
    } catch (error) {
      if (error.code !== 401) throw error;
      sessionKey.set("");
      become(undefined, problem || "Your session has ended.");
    }
    return true;
  });
}

/** @param {{link: string} | {token: string}} proof */
export async function signIn(proof) {
  try {
    const { key, ...user } = await request(PATH, { method: "POST", body: proof });
    sessionKey.set(key);
    localStorage.removeItem(SIGNED_OUT);
    become(user);
  } catch (error) {
    resume(error.message);
  }
}

export function signInAtIssuer() {
  sessionStorage.setItem(RETURN_TO, location.hash);
  location.assign(`/auth/oidc/start${localStorage.getItem(SIGNED_OUT) ? "?prompt=login" : ""}`);
}

/** Forgets the key even if the gateway does not answer: the cookie alone opens nothing. */
export async function signOut() {
  // The screen goes first, and its watches with it. They would be refused after the session.
  Object.assign(session, { user: undefined, checking: true });
  drawNow();
  await request(PATH, { method: "DELETE" }).catch(() => {});
  localStorage.setItem(SIGNED_OUT, "true");
  sessionKey.set("");
  become(undefined);
}

/** Takes a sign-in link, or the issuer's refusal, out of the address. */
function takeLink() {
  const fragment = new URLSearchParams(location.hash.slice(1));
  if (!/^#signin(-error)?=/.test(location.hash)) return false;
  history.replaceState(null, "", sessionStorage.getItem(RETURN_TO) || "#/");
  sessionStorage.removeItem(RETURN_TO);
  if (fragment.has("signin")) signIn({ link: fragment.get("signin") });
  else resume(fragment.get("signin-error"));
  return true;
}

export function startSession() {
  onExpiry(() => {
    sessionKey.set("");
    become(undefined, "Your session has ended.");
  });
  addEventListener("hashchange", takeLink);
  // Another tab has signed in or out.
  addEventListener("storage", ({ key }) => key === "capi-session" && resume());
  if (!takeLink()) resume();
}
