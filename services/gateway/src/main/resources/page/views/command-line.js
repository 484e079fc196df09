// Shows the commands that lead from the company's login to kubectl, with this installation's values.
import { request } from "../api/http.js";
import { keepTrying } from "../api/retry.js";
import { html, nothing } from "../lit/lit-html.js";
import { redraw } from "./redraw.js";

/** The gateway's description of its login; undefined without an issuer. @type {{url: string, fingerprint?: string} | undefined} */
let target;
let asked = false;

function findTarget() {
  if (!asked) {
    asked = true;
    keepTrying("the login settings", new AbortController().signal, async () => {
      if ((await request("/auth/methods")).oidc) target = await request("/auth/login");
      redraw();
      return true;
    });
  }
  return target;
}

/** Quotes an address with characters that a shell would expand, such as those of IPv6. @param {string} text */
const shellWord = (text) => (/^[\w:/.-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

/**
 * @param {string} id
 * @param {string} title
 * @param {string} style the class of the button
 * @param {unknown} next the step after the login
 */
function popover(id, title, style, next) {
  const login = findTarget();
  if (!login) return nothing;
  const trust = login.fingerprint ? ` --ca-fingerprint ${login.fingerprint}` : "";
  return html`<button class=${style} popovertarget=${id}>${title}</button>
    <section id=${id} class="commands" popover aria-label=${title}>
      <p>Sign in. Add <code>--no-browser</code> on a computer without a browser.</p>
      <pre>clusterctl login ${shellWord(login.url)}${trust}</pre>
      ${next}
    </section>`;
}

export const loginCommand = () =>
  popover("login-command", "Command line", "plain", html`<p class="muted">kubectl and clusterctl then work with the management plane.</p>`);

/**
 * @param {{namespace: string, name: string}} cluster
 * @param {string[]} roles the roles that the user may take
 */
export const accessCommands = ({ namespace, name }, roles) =>
  popover("access-commands", "kubectl", "", html`<p>Then point kubectl at this cluster${roles.length > 1 ? ", with one of your roles" : ""}.</p>
    ${roles.map((role) => html`<pre>clusterctl get access ${name} -n ${namespace} --role ${role} --use</pre>`)}`);
