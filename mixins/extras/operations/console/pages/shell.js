/** The frame of the console. It draws the header and the menu, and shows the page that the URL's fragment names. */
import { mayChange } from "./client.js";
import { ConnectionError, connection } from "./connection.js";
import { html, nothing, render } from "./lit-html.js";
import { computeRefreshDelay } from "./parts.js";
import { formatClock } from "./ui.js";

/**
 * What a page gets when it is opened.
 * @typedef {object} Visit
 * @property {string} id the decoded last segment of the path, such as the id of a dead letter
 * @property {Record<string, string>} query
 * @property {AbortSignal} left aborted when the user leaves the page
 * @property {() => Promise<void>} reload loads the page again
 * @property {(error: unknown) => void} fail shows an error
 * @property {(content: import("lit-html").TemplateResult) => void} show displays content before the page has fully
 * loaded
 * @property {(ms: number) => Promise<boolean>} pause waits for `ms`, and then until the browser tab is visible. It
 * returns false if the user has left the page or logged out.
 */
/**
 * A function that loads a page's data and returns its content.
 * @typedef {(visit: Visit) => Promise<import("lit-html").TemplateResult>} View
 */

/**
 * A page of the console.
 * @typedef {object} Place
 * @property {string} path ends with a slash if an id follows
 * @property {string} title
 * @property {string} [search] the query string of the page's link in the menu
 * @property {View} view
 * @property {true} [changes] hides the page's link from read-only users, because the page changes something or shows
 * confidential data
 * @property {number} [everyMs] the refresh interval. Without it, the page is loaded once, unless it refreshes itself.
 */

/**
 * An entry of the menu. If it has several pages, they are shown as tabs.
 * @typedef {{ title: string, places: Place[] }} Entry
 */

/**
 * The configuration of a console.
 * @typedef {object} Site
 * @property {Entry[]} menu the first page of the first entry is the home page
 * @property {Place[]} inner the pages that have no menu entry
 * @property {import("./ui.js").Content} references the content below the menu
 * @property {() => import("./ui.js").Content} [search]
 * @property {{ isDone: () => boolean, form: () => import("./ui.js").Content, end: () => unknown }} [login]
 */

/** @type {Site} */
let site;
const isLoggedIn = () => site.login?.isDone() ?? true;

/**
 * Parses a fragment such as `#/events/0198?limit=5` into the page, the id and the query string.
 * @param {string} hash
 */
function parseHash(hash) {
  const pages = [...site.menu.flatMap((group) => group.places), ...site.inner];
  const [path = "/", search = ""] = (hash.slice(1) || "/").split("?");
  const slash = path.lastIndexOf("/");
  const page =
    pages.find((candidate) => candidate.path === path) ??
    pages.find((candidate) => candidate.path === path.slice(0, slash + 1)) ??
    /** @type {Place} */ (pages[0]);
  return { path, place: page, id: decodeURIComponent(path.slice(slash + 1)), search };
}

const root = /** @type {HTMLElement} */ (document.getElementById("app"));
/** @type {import("lit-html").TemplateResult | typeof nothing} */
let content = nothing;
/**
 * The error messages to show. `page` is an error from loading the page, and `step` is an error from the user's last
 * action, such as a click on a button.
 */
const errorMessages = { page: "", step: "" };
/** Aborted when the user opens another page, so that a slow response for the old page can't replace the new one. */
let currentVisit = new AbortController();
/** How long to wait before loading a page again if the server did not respond. */
const RETRY_MS = 3_000;

/** @param {unknown} error */
const toMessage = (error) => (error instanceof Error ? error.message : String(error));

/** @param {unknown} error */
export function fail(error) {
  errorMessages.step = toMessage(error);
  draw();
  scrollTo(0, 0);
}

/**
 * Resolves as soon as the browser tab is visible.
 * @returns {Promise<void>}
 */
const waitUntilVisible = () =>
  new Promise((resolve) => {
    if (!document.hidden) return resolve();
    document.addEventListener("visibilitychange", () => resolve(), { once: true });
  });

export async function visit() {
  currentVisit.abort();
  currentVisit = new AbortController();
  const leaveSignal = currentVisit.signal;
  const { place: page, id, search } = parseHash(location.hash);
  if (!isLoggedIn()) return draw();
  Object.assign(errorMessages, { page: "", step: "" });
  /** @type {Visit} */
  const context = {
    id,
    query: Object.fromEntries(new URLSearchParams(search)),
    left: leaveSignal,
    reload: visit,
    fail,
    show(newContent) {
      if (leaveSignal.aborted) return;
      content = newContent;
      errorMessages.page = "";
      draw();
    },
    async pause(ms) {
      await new Promise((resolve) => setTimeout(resolve, ms));
      await waitUntilVisible();
      return !leaveSignal.aborted && isLoggedIn();
    },
  };
  /** @type {number | undefined} */
  let delayMs;
  do delayMs = await loadView(context, page);
  while (delayMs !== undefined && (await context.pause(delayMs)));
}

/**
 * Loads a page and shows it, or shows the error.
 * @param {Visit} context
 * @param {Place} place
 * @returns {Promise<number | undefined>} the milliseconds until the next refresh, or undefined for no refresh
 */
async function loadView(context, { view, everyMs }) {
  const startedAt = performance.now();
  try {
    context.show(await view(context));
    return everyMs && computeRefreshDelay(everyMs, performance.now() - startedAt);
  } catch (error) {
    // Without a connection, keep showing the old content. The header says since when the connection has been lost.
    if (error instanceof ConnectionError) return RETRY_MS;
    if (context.left.aborted) return undefined;
    if (everyMs === undefined) content = nothing;
    errorMessages.page = toMessage(error);
    draw();
    return everyMs;
  }
}

/** @param {string} path @returns {(place: Place) => boolean} */
const matchesPath = (path) => (page) => `${path}/`.startsWith(`${page.path}/`);
/** @param {Place} place */
const isAllowed = ({ changes }) => !changes || mayChange();
/** @param {Place} place @param {boolean} isCurrent */
const drawLink = ({ path, search = "", title }, isCurrent) =>
  html`<a href="#${path}${search}" aria-current=${isCurrent ? "page" : "false"}>${title}</a>`;

/** @param {string} path */
const drawMenu = (path) => html`<details class="menu" ?open=${wideScreen.matches}>
  <summary>Menu</summary>
  <nav aria-label="Menu">${site.menu.map(({ title, places: pages }) => {
    const firstPage = pages.find(isAllowed);
    return firstPage && drawLink({ ...firstPage, title }, pages.some(matchesPath(path)));
  })}</nav>
  ${site.references}
</details>`;

/** @param {string} path */
function drawTabs(path) {
  const entry = site.menu.find(({ places: pages }) => pages.some(matchesPath(path)));
  const pages = entry?.places.filter(isAllowed) ?? [];
  if (pages.length < 2) return nothing;
  return html`<nav aria-label=${entry?.title}>${pages.map((tab) => drawLink(tab, matchesPath(path)(tab)))}</nav>`;
}

const drawConnectionState = () =>
  connection.lostAt === undefined
    ? html`<span class="live">Connected <small>${formatClock(Date.now()).replace(/:\d\d /, " ")}</small></span>`
    : html`<span class="live lost" role="alert">No connection since ${formatClock(connection.lostAt)}. Reconnecting …</span>`;

function draw() {
  const { path, place: page } = parseHash(location.hash);
  document.title = isLoggedIn() ? `${page.title} · Operations` : "Operations";
  const messages = [errorMessages.page, errorMessages.step].filter((text) => text !== "");
  const alerts = messages.map(
    (text) => html`<p class="trouble" role="alert">${text}</p>`,
  );
  render(
    isLoggedIn()
      ? html`<header>
            <a href="#/" class="home">Operations</a> ${site.search?.()} ${drawConnectionState()}
            ${site.login && html`<button @click=${site.login.end}>Log out</button>`}
          </header>
          ${drawMenu(path)}
          <main>${drawTabs(path)} ${alerts} ${content}</main>`
      : html`<main>${alerts} ${site.login?.form()}</main>`,
    root,
  );
}

/** On a screen of at least this width, the menu is always open. */
const wideScreen = matchMedia("(min-width: 64rem)");

/** @param {Site} config */
export function startConsole(config) {
  site = config;
  wideScreen.addEventListener("change", draw);
  addEventListener("hashchange", () => {
    if (!wideScreen.matches) root.querySelector(".menu")?.removeAttribute("open");
    void visit();
  });
  // Redraw regularly to update the clock in the page's header.
  setInterval(draw, 10_000);
  connection.onChange(draw);
  void visit();
}
