// Changes the address, which is the state of every screen.
import { formatRoute, parseRoute, withQuery } from "../model/route.js";
import { redraw } from "./redraw.js";

/** The link to the current view with other parameters. */
export const linkWith = (changes) => formatRoute(withQuery(parseRoute(location.hash), changes));

/** Changes parameters without a step for the Back button. */
export function setQuery(changes) {
  history.replaceState(null, "", linkWith(changes));
  redraw();
}

export const clusterLink = (namespace, name, query) => formatRoute({ view: "cluster", namespace, name, query });
