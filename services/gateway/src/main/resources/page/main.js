// Starts the page: signs in, and shows the screen that the address names.
import { LiveFleet } from "./api/live-fleet.js";
import { session, startSession } from "./api/session.js";
import { render } from "./lit/lit-html.js";
import { parseRoute } from "./model/route.js";
import { CertificatesScreen } from "./views/certificates.js";
import { ClusterScreen } from "./views/cluster.js";
import { CreateScreen } from "./views/create.js";
import { FleetScreen } from "./views/fleet.js";
import { handleKey } from "./views/keys.js";
import { drawNow, redraw, setDrawing } from "./views/redraw.js";
import { RolloutsScreen } from "./views/rollouts.js";
import { SafetyScreen } from "./views/safety.js";
import { shell } from "./views/shell.js";
import { SignInScreen } from "./views/sign-in.js";

/**
 * @typedef {object} Screen
 * @property {string} title
 * @property {(route: import("./model/route.js").Route, now: number) => unknown} view
 * @property {() => void} [drawn] runs after the view is in the document
 */

/** Holds a value for a key. Another key ends the old value's requests. */
function holder() {
  let held = { stop: new AbortController() };
  return (key, make) => {
    if (held.key !== key) {
      held.stop.abort();
      const stop = new AbortController();
      held = { key, stop, value: make?.(stop.signal) };
    }
    return held.value;
  };
}

const holdScreen = holder();
// The fleet outlives its screen, so the way back from a cluster needs no new list.
const holdFleet = holder();
let fleetUser;

/** @returns {Screen} */
function screenFor({ view, namespace, name }) {
  const { user } = session;
  if (user !== fleetUser) holdFleet(undefined);
  if (!user) return holdScreen("sign-in", () => new SignInScreen());
  return holdScreen(`${session.serial}/${view}/${namespace}/${name}`, (signal) => {
    if (view === "cluster") return new ClusterScreen(namespace, name, signal);
    if (view === "create") return new CreateScreen(signal);
    if (view === "safety") return new SafetyScreen(signal);
    fleetUser = user;
    const fleet = holdFleet(user, (lasting) => new LiveFleet(session.namespaces, lasting));
    if (view === "certificates") return new CertificatesScreen(fleet);
    return view === "rollouts" ? new RolloutsScreen(fleet) : new FleetScreen(fleet, signal);
  });
}

let shown;
setDrawing(() => {
  const route = parseRoute(location.hash);
  const screen = screenFor(route);
  render(shell(screen.view(route, Date.now())), document.body);
  document.title = `${screen.title} · Cluster API`;
  if (screen !== shown && shown) {
    scrollTo(0, 0);
    document.querySelector("main").focus({ preventScroll: true });
  }
  shown = screen;
  screen.drawn?.();
});

addEventListener("hashchange", redraw);
addEventListener("resize", redraw);
addEventListener("keydown", handleKey);
// Ages move on. This asks the API nothing.
setInterval(redraw, 1000);
startSession();
drawNow();
