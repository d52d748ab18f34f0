/** The library's console with our login, API and pages. The gateway serves both folders as one. */
import { api, command, isLoggedIn, logIn, logOut, mayChange } from "./api.js";
import { host } from "./client.js";
import { DEMO_PLACES, logInToDemo } from "./demo.js";
import { html } from "./lit-html.js";
import { INNER, MENU } from "./places.js";
import { session } from "./session.js";
import { fail, startConsole, visit } from "./shell.js";

host.api = (method, path, ...more) => api(method, `/ops${path}`, ...more);
host.command = (path, ...more) => command(`/ops${path}`, ...more);
host.mayChange = mayChange;
host.findNames = (ids) => api("GET", `/ops/names?ids=${ids.join(",")}`);
host.linkEvent = (eventId) => `#/events/${eventId}`;
host.tenantFields = { Building: "buildingId" };

const loginForm = () => {
  const submit = (/** @type {SubmitEvent} */ submitted) => {
    submitted.preventDefault();
    const data = new FormData(/** @type {HTMLFormElement} */ (submitted.target));
    logIn(String(data.get("email")), String(data.get("password"))).then(visit, fail);
  };
  return html`<form class="login" @submit=${submit}>
    <h1>Operations</h1>
    <label>E-mail <input name="email" type="email" required autocomplete="username"></label>
    <label>Password <input name="password" type="password" required autocomplete="current-password"></label>
    <button>Log in</button>
    <p class="hint">For administrators and observers. You stay logged in on this browser until you log out.</p>
    <a href="/app/">To the portal</a>
  </form>`;
};

const leave = () => logOut().then(visit);

/** Searches for any id. */
const search = () => {
  const submit = (/** @type {SubmitEvent} */ submitted) => {
    submitted.preventDefault();
    const form = /** @type {HTMLFormElement} */ (submitted.target);
    const id = String(new FormData(form).get("id")).trim();
    if (id) location.hash = `/find/${encodeURIComponent(id)}`;
    form.reset();
  };
  return html`<form class="search" role="search" @submit=${submit}>
    <input name="id" type="search" aria-label="Find an id" placeholder="Find an id: event, ticket, payment, request …"
      autocomplete="off" spellcheck="false">
  </form>`;
};

const references = html`${DEMO_PLACES.map(({ path, title }) => html`<p><a href="#${path}">${title}</a></p>`)}
  <p><a href="/docs">API reference</a></p>
  <p>All times are UTC.</p>`;

// A link from the demo needs no password. If that fails, the form asks for one.
if (location.search === "?demo") {
  history.replaceState(null, "", location.pathname + location.hash);
  await logInToDemo().catch(() => {});
}
session.onChange(visit);
startConsole({
  menu: MENU,
  inner: INNER,
  references,
  search: () => html`${search()} <a href="/app/">Portal</a>`,
  login: { isDone: isLoggedIn, form: loginForm, end: leave },
});
