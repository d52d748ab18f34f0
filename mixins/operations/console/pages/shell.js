/** The frame of the console: its menu, and a view for the path in the fragment. */
import { mayChange } from "./client.js";
import { ConnectionError, connection } from "./connection.js";
import { html, nothing, render } from "./lit-html.js";
import { restAfter } from "./parts.js";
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

/**
 * @typedef {object} Place
 * @property {string} path with a trailing / if an id follows
 * @property {string} title
 * @property {string} [search] query for the menu item
 * @property {View} view
 * @property {true} [changes] for administrators only: it changes something, or shows confidential data
 * @property {number} [everyMs] refresh interval in milliseconds; default: the page refreshes itself or not at all
 */

/** @typedef {{ title: string, places: Place[] }} Entry of the menu; several places are its tabs */

/**
 * @typedef {object} Site
 * @property {Entry[]} menu its first place is the home page
 * @property {Place[]} inner pages without a menu item
 * @property {import("./ui.js").Content} references the end of the menu
 * @property {() => import("./ui.js").Content} [search]
 * @property {{ isDone: () => boolean, form: () => import("./ui.js").Content, end: () => unknown }} [login]
 */

/** @type {Site} */
let site;
const isLoggedIn = () => site.login?.isDone() ?? true;

/** Parses `#/events/0198?limit=5` into page, id and query. @param {string} hash */
function placeOf(hash) {
  const places = [...site.menu.flatMap((group) => group.places), ...site.inner];
  const [path = "/", search = ""] = (hash.slice(1) || "/").split("?");
  const slash = path.lastIndexOf("/");
  const place =
    places.find((known) => known.path === path) ??
    places.find((known) => known.path === path.slice(0, slash + 1)) ??
    /** @type {Place} */ (places[0]);
  return { path, place, id: decodeURIComponent(path.slice(slash + 1)), search };
}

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
export function fail(error) {
  trouble.step = textOf(error);
  draw();
  scrollTo(0, 0);
}

/** Resolves when the page is visible. @returns {Promise<void>} */
const seen = () =>
  new Promise((resolve) => {
    if (!document.hidden) return resolve();
    document.addEventListener("visibilitychange", () => resolve(), { once: true });
  });

export async function visit() {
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
 * @param {Visit} here @param {Place} place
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

/** @param {string} path @returns {(place: Place) => boolean} */
const isAt = (path) => (place) => `${path}/`.startsWith(`${place.path}/`);
/** @param {Place} place */
const isOffered = ({ changes }) => !changes || mayChange();
/** @param {Place} place @param {boolean} isCurrent */
const link = ({ path, search = "", title }, isCurrent) =>
  html`<a href="#${path}${search}" aria-current=${isCurrent ? "page" : "false"}>${title}</a>`;

/** @param {string} path */
const menu = (path) => html`<details class="menu" ?open=${isWide.matches}>
  <summary>Menu</summary>
  <nav aria-label="Menu">${site.menu.map(({ title, places }) => {
    const first = places.find(isOffered);
    return first && link({ ...first, title }, places.some(isAt(path)));
  })}</nav>
  ${site.references}
</details>`;

/** @param {string} path */
function tabs(path) {
  const entry = site.menu.find(({ places }) => places.some(isAt(path)));
  const places = entry?.places.filter(isOffered) ?? [];
  if (places.length < 2) return nothing;
  return html`<nav aria-label=${entry?.title}>${places.map((one) => link(one, isAt(path)(one)))}</nav>`;
}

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
            <a href="#/" class="home">Operations</a> ${site.search?.()} ${state()}
            ${site.login && html`<button @click=${site.login.end}>Log out</button>`}
          </header>
          ${menu(path)}
          <main>${tabs(path)} ${told} ${content}</main>`
      : html`<main>${told} ${site.login?.form()}</main>`,
    root,
  );
}

/** At this width the menu is always open. */
const isWide = matchMedia("(min-width: 64rem)");

/** @param {Site} shown */
export function startConsole(shown) {
  site = shown;
  isWide.addEventListener("change", draw);
  addEventListener("hashchange", () => {
    if (!isWide.matches) root.querySelector(".menu")?.removeAttribute("open");
    void visit();
  });
  // Updates the clock in the page header.
  setInterval(draw, 10_000);
  connection.onChange(draw);
  void visit();
}
