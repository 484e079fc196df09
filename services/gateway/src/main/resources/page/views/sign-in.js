import { session, signIn, signInAtIssuer } from "../api/session.js";
import { html, nothing } from "../lit/lit-html.js";
import { capitalized } from "../model/words.js";

/** Asks for a token, or sends the user to the issuer of OpenID Connect. */
export class SignInScreen {
  title = "Sign in";

  #submit = (event) => {
    event.preventDefault();
    const token = event.target.elements.token.value.trim();
    event.target.reset();
    signIn({ token });
  };

  view() {
    if (session.checking) return html`<main tabindex="-1" aria-busy="true"></main>`;
    return html`<main tabindex="-1" data-view="sign-in">
      <form class="card sign-in" @submit=${this.#submit}>
        <h1>Sign in</h1>
        <p class="muted">You have the same permissions in the web UI as in the management API.</p>
        ${session.problem ? html`<p class="refusal" role="alert">${capitalized(session.problem)}</p>` : nothing}
        ${session.oidc ? html`<button type="button" class="primary" @click=${signInAtIssuer}>Sign in with OpenID Connect</button>` : nothing}
        <div class="field">
          <label for="token">Bearer token</label>
          <input id="token" type="password" autocomplete="off" required>
        </div>
        <button class=${session.oidc ? "" : "primary"}>Sign in with the token</button>
        <p class="muted">On a local stack, <code>./capi page</code> prints a link that signs you in.</p>
      </form>
    </main>`;
  }
}
