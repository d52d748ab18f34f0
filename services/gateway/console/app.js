/** The operations console: the login, then a view for the path in the fragment. */
import { isLoggedIn, logIn, logOut, mayChange } from "./api.js";
import { ConnectionError, connection } from "./connection.js";
import { html, nothing, render } from "./lit-html.js";
import { restAfter } from "./parts.js";
import { MENU, placeOf } from "./places.js";
import { session } from "./session.js";
import { clock } from "./ui.js";

/**
 * @typedef {object} Visit
 * @property {string} id decoded last part of the path, if it has one
 * @property {Record<string, string>} query
 * @property {AbortSignal} left aborted when the user leaves the view
 * @property {() => Promise<void>} reload loads the view again
 * @property {(error: unknown) => void} fail shows an error
 * @property {(content: import("lit-html").TemplateResult) => void} show displays a preliminary result
 * @property {(ms: number) => Promise<boolean>} pause waits, and longer while the page is hidden; false: the user has
 * left the view
 */
/** @typedef {(visit: Visit) => Promise<import("lit-html").TemplateResult>} View loads, then draws */

const root = /** @type {HTMLElement} */ (document.getElementById("app"));
/** @type {import("lit-html").TemplateResult | typeof nothing} */
let content = nothing;
/** Errors of the page itself, and of the last action. */
const trouble = { page: "", step: "" };
/** Aborted when the next visit begins. A slow response must not replace a later view. */
let current = new AbortController();
/** Delay before asking an unresponsive server again, in milliseconds. */
const RETRY_MS = 3_000;

/** @param {unknown} error */
const textOf = (error) => (error instanceof Error ? error.message : String(error));

/** @param {unknown} error */
function fail(error) {
  trouble.step = textOf(error);
  draw();
}

/** Resolves when the page is visible. @returns {Promise<void>} */
const seen = () =>
  new Promise((resolve) => {
    if (!document.hidden) return resolve();
    document.addEventListener("visibilitychange", () => resolve(), { once: true });
  });

async function visit() {
  current.abort();
  current = new AbortController();
  const left = current.signal;
  const { place, id, search } = placeOf(location.hash);
  if (!isLoggedIn()) return draw();
  Object.assign(trouble, { page: "", step: "" });
  /** @type {Visit} */
  const here = {
    id,
    query: Object.fromEntries(new URLSearchParams(search)),
    left,
    reload: visit,
    fail,
    show(shown) {
      if (left.aborted) return;
      content = shown;
      trouble.page = "";
      draw();
    },
    async pause(ms) {
      await new Promise((resolve) => setTimeout(resolve, ms));
      await seen();
      return !left.aborted && isLoggedIn();
    },
  };
  /** @type {number | undefined} */
  let inMs;
  do inMs = await look(here, place);
  while (inMs !== undefined && (await here.pause(inMs)));
}

/**
 * @param {Visit} here @param {import("./places.js").Place} place
 * @returns {Promise<number | undefined>} milliseconds until the next refresh
 */
async function look(here, { view, everyMs }) {
  const askedAt = performance.now();
  try {
    here.show(await view(here));
    return everyMs && restAfter(everyMs, performance.now() - askedAt);
  } catch (error) {
    // Keep the content; the page header shows how old it is.
    if (error instanceof ConnectionError) return RETRY_MS;
    if (here.left.aborted) return undefined;
    if (everyMs === undefined) content = nothing;
    trouble.page = textOf(error);
    draw();
    return everyMs;
  }
}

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

const menu = (
  /** @type {string} */ path,
) => html`<details class="menu" ?open=${isWide.matches}>
  <summary>Menu</summary>
  ${MENU.map(
    ({ title, places }) => html`<nav aria-label=${title}>
      <p>${title}</p>
      ${places.filter(({ changes }) => !changes || mayChange()).map(({ path: to, search = "", title }) => html`<a href="#${to}${search}" aria-current=${path === to || path.startsWith(`${to}/`) ? "page" : "false"}>${title}</a>`)}
    </nav>`,
  )}
  <nav aria-label="References">
    <p>References</p>
    <a href="/docs">API</a><a href="/docs/events">Events of the API</a><a href="/docs/mails">Messages to people</a>
    <p>All times are UTC.</p>
  </nav>
</details>`;

const state = () =>
  connection.lostAt === undefined
    ? html`<span class="live">Connected <small>${clock(Date.now()).replace(/:\d\d /, " ")}</small></span>`
    : html`<span class="live lost" role="alert">No connection since ${clock(connection.lostAt)}. Reconnecting …</span>`;

function draw() {
  const { path, place } = placeOf(location.hash);
  document.title = isLoggedIn() ? `${place.title} · Operations` : "Operations";
  const troubles = [trouble.page, trouble.step].filter((text) => text !== "");
  const told = troubles.map((text) => html`<p class="trouble" role="alert">${text}</p>`);
  render(
    isLoggedIn()
      ? html`<header>
            <a href="#/" class="home">Operations</a> ${search()} ${state()}
            <button @click=${leave}>Log out</button>
          </header>
          ${menu(path)}
          <main>${told} ${content}</main>`
      : html`<main>${told} ${loginForm()}</main>`,
    root,
  );
}

/** At this width the menu is always open. */
const isWide = matchMedia("(min-width: 64rem)");
isWide.addEventListener("change", draw);
addEventListener("hashchange", () => {
  if (!isWide.matches) root.querySelector(".menu")?.removeAttribute("open");
  void visit();
});
// Updates the clock in the page header.
setInterval(draw, 10_000);
session.onChange(visit);
connection.onChange(draw);
void visit();
