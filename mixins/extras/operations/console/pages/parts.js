/** Draws pages that consist of several parts. Each part is loaded and refreshed separately, and shows its own errors. */
import { ConnectionError } from "./connection.js";
import { html, nothing } from "./lit-html.js";
import { formatAgo } from "./ui.js";

/**
 * One part of a page, which loads and draws its own data.
 * @typedef {object} Part
 * @property {string} title
 * @property {() => Promise<any>} load
 * @property {(data: any) => import("./ui.js").Content} draw
 * @property {number} [everyMs] refresh interval in milliseconds, while the page is visible
 */
/** @typedef {{ data?: any, loadedAt?: number, error?: unknown, isLoading: boolean }} PartState */
/** @typedef {Pick<import("./shell.js").Visit, "show" | "pause">} Visit */

/**
 * The time limit for loading one part. Normally the gateway's own time limit ends a request earlier, so this applies
 * only if the gateway hangs.
 */
const LOAD_TIMEOUT_MS = 15_000;

/**
 * The pause before a refresh is stretched to this multiple of the last request's duration, up to 20 seconds, so that an
 * open page can't keep a slow server busy. For example, a request of 3 seconds is followed by a pause of at least 15
 * seconds.
 */
const REFRESH_DELAY_FACTOR = 5;
const MAX_EXTENDED_DELAY_MS = 20_000;

/**
 * Returns how many milliseconds to wait until the next refresh.
 * @param {number} everyMs the normal refresh interval
 * @param {number} tookMs the duration of the last request
 */
export const computeRefreshDelay = (everyMs, tookMs) =>
  Math.max(everyMs, Math.min(REFRESH_DELAY_FACTOR * tookMs, MAX_EXTENDED_DELAY_MS));

/**
 * The latest data of each part in this browser tab. They are shown while new data are loading, or can't be loaded.
 * @type {Map<string, PartState>}
 */
const cache = new Map();

/**
 * Draws the page immediately, and again whenever one of its parts has loaded.
 * @param {Visit} visit
 * @param {string} cacheKey identifies the page and what it shows, such as `queues/shipping`
 * @param {Part[]} parts
 * @param {(sections: import("lit-html").TemplateResult[], data: any[]) => import("lit-html").TemplateResult} drawPage
 */
export async function drawInParts(visit, cacheKey, parts, drawPage) {
  const states = parts.map(({ title }) => {
    const { data, loadedAt } = cache.get(`${cacheKey}/${title}`) ?? {};
    return /** @type {PartState} */ ({ data, loadedAt, isLoading: true });
  });
  const draw = () =>
    drawPage(
      parts.map((part, index) => section(part, /** @type {PartState} */ (states[index]))),
      states.map(({ data }) => data),
    );
  /**
   * Loads the data of one part, and redraws the page.
   * @param {Part} part
   * @param {PartState} state
   * @returns {Promise<number>} how many milliseconds that took
   */
  const loadPart = async ({ title, load }, state) => {
    const startedAt = performance.now();
    state.isLoading = true;
    try {
      Object.assign(state, {
        data: await withTimeout(load()),
        loadedAt: Date.now(),
        error: undefined,
      });
      cache.set(`${cacheKey}/${title}`, { ...state, isLoading: false });
    } catch (error) {
      state.error = error;
    }
    state.isLoading = false;
    visit.show(draw());
    return performance.now() - startedAt;
  };
  /** @param {Part} part @param {PartState} state @param {number} tookMs */
  const keepRefreshing = async (part, state, tookMs) => {
    const { everyMs } = part;
    while (
      everyMs !== undefined &&
      (await visit.pause(computeRefreshDelay(everyMs, tookMs)))
    )
      tookMs = await loadPart(part, state);
  };
  visit.show(draw());
  await Promise.all(
    parts.map(async (part, index) => {
      const state = /** @type {PartState} */ (states[index]);
      void keepRefreshing(part, state, await loadPart(part, state));
    }),
  );
  return draw();
}

/** @template T @param {Promise<T>} request @returns {Promise<T>} */
function withTimeout(request) {
  /** @type {Promise<never>} */
  const timeout = new Promise((_, reject) => {
    setTimeout(
      () => reject(new Error(`No response within ${LOAD_TIMEOUT_MS / 1000} seconds.`)),
      LOAD_TIMEOUT_MS,
    );
  });
  return Promise.race([request, timeout]);
}

/** @param {Pick<Part, "title" | "draw">} part @param {PartState} state */
export function section({ title, draw }, { data, loadedAt, error, isLoading }) {
  // A part doesn't show a connection error, because the page's header shows that once for all parts.
  const showsError = error !== undefined && !(error instanceof ConnectionError);
  const isStale = showsError && loadedAt !== undefined;
  const text = error instanceof Error ? error.message : String(error);
  return html`<section aria-busy=${isLoading}>
    ${title ? html`<h2>${title}</h2>` : nothing}
    ${showsError ? html`<p class="trouble" role="alert">${text}</p>` : nothing}
    ${isStale ? html`<p class="notice">Data from ${formatAgo(loadedAt)}:</p>` : nothing}
    ${isLoading && data === undefined ? html`<p class="hint">Loading …</p>` : nothing}
    ${data === undefined ? nothing : draw(data)}
  </section>`;
}
