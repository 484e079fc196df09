// The frame around every screen: the header, the theme, and the notice of an outage.
import { describeOutages } from "../api/outages.js";
import { session, signOut } from "../api/session.js";
import { html, nothing } from "../lit/lit-html.js";
import { loginCommand } from "./command-line.js";
import { manualLink } from "./manual.js";
import { icon } from "./marks.js";

const THEME = "capi-theme";
const root = document.documentElement;
root.dataset.theme = localStorage.getItem(THEME) ?? "";

/** Switches between light and dark. A choice that equals the system's follows the system again. */
function switchTheme() {
  const system = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  const next = (root.dataset.theme || system) === "dark" ? "light" : "dark";
  root.dataset.theme = next === system ? "" : next;
  localStorage.setItem(THEME, root.dataset.theme);
}

export function shell(content) {
  const outage = describeOutages();
  return html`
    <header class="top">
      <a class="brand" href="#/" data-key="g"><img src="/page/icon.svg" alt="" width="22" height="22">Cluster API <span>on Kafka</span></a>
      ${session.user ? html`<span class="live ${outage ? "behind" : ""}">${outage ? "Reconnecting" : "Live"}</span>` : nothing}
      ${manualLink()}
      <button class="plain" aria-label="Switch between light and dark" title="Light or dark" @click=${switchTheme}>${icon("theme")}</button>
      ${session.user ? html`${loginCommand()}<span class="user" title=${session.user.user}>${session.user.displayName ?? session.user.user}</span><button class="plain" @click=${signOut}>Sign out</button>` : nothing}
    </header>
    <div role="status">
      ${outage ? html`<p class="outage">${icon("warn")}<span><b>${outage}</b> The data shown may be out of date, and will refresh automatically.</span></p>` : nothing}
    </div>
    ${content}`;
}
