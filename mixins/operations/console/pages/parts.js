/** Pages with several parts. Each part loads and refreshes by itself and shows its own errors. */
import { ConnectionError } from "./connection.js";
import { html, nothing } from "./lit-html.js";
import { ago } from "./ui.js";

/**
 * @typedef {object} Part
 * @property {string} title
 * @property {() => Promise<any>} load
 * @property {(data: any) => import("./ui.js").Content} draw
 * @property {number} [everyMs] refresh interval in milliseconds, while the page is visible
 */
/** @typedef {{ data?: any, at?: number, trouble?: unknown, isLoading: boolean }} Known */
/** @typedef {Pick<import("./shell.js").Visit, "show" | "pause">} Visit */

/** Time limit for a part in milliseconds. The gateway responds earlier unless it hangs. */
const PATIENCE_MS = 15_000;

/** After a slow response the next request waits this many times as long, so that an open page never keeps servers busy. */
const REST = 5;
const LONGEST_REST_MS = 20_000;

/**
 * Milliseconds until the next refresh. @param {number} everyMs @param {number} tookMs duration of the last request
 */
export const restAfter = (everyMs, tookMs) =>
  Math.max(everyMs, Math.min(REST * tookMs, LONGEST_REST_MS));

/** The latest data of each part in this tab, shown while new data are unavailable. @type {Map<string, Known>} */
const memory = new Map();

/**
 * Draws the page immediately, and again after each part has loaded.
 * @param {Visit} visit
 * @param {string} place key for stored data: the page and its subject
 * @param {Part[]} parts
 * @param {(sections: import("lit-html").TemplateResult[], data: any[]) => import("lit-html").TemplateResult} page
 */
export async function inParts(visit, place, parts, page) {
  const states = parts.map(({ title }) => {
    const { data, at } = memory.get(`${place}/${title}`) ?? {};
    return /** @type {Known} */ ({ data, at, isLoading: true });
  });
  const draw = () =>
    page(
      parts.map((part, at) => section(part, /** @type {Known} */ (states[at]))),
      states.map(({ data }) => data),
    );
  /** @param {Part} part @param {Known} state @returns {Promise<number>} its duration in milliseconds */
  const ask = async ({ title, load }, state) => {
    const askedAt = performance.now();
    state.isLoading = true;
    try {
      Object.assign(state, {
        data: await inTime(load()),
        at: Date.now(),
        trouble: undefined,
      });
      memory.set(`${place}/${title}`, { ...state, isLoading: false });
    } catch (error) {
      state.trouble = error;
    }
    state.isLoading = false;
    visit.show(draw());
    return performance.now() - askedAt;
  };
  /** @param {Part} part @param {Known} state @param {number} tookMs */
  const follow = async (part, state, tookMs) => {
    const { everyMs } = part;
    while (everyMs !== undefined && (await visit.pause(restAfter(everyMs, tookMs))))
      tookMs = await ask(part, state);
  };
  visit.show(draw());
  await Promise.all(
    parts.map(async (part, at) => {
      const state = /** @type {Known} */ (states[at]);
      void follow(part, state, await ask(part, state));
    }),
  );
  return draw();
}

/** @template T @param {Promise<T>} answer @returns {Promise<T>} */
function inTime(answer) {
  /** @type {Promise<never>} */
  const late = new Promise((_, reject) => {
    setTimeout(
      () => reject(new Error(`No response within ${PATIENCE_MS / 1000} seconds.`)),
      PATIENCE_MS,
    );
  });
  return Promise.race([answer, late]);
}

/** @param {Pick<Part, "title" | "draw">} part @param {Known} known */
export function section({ title, draw }, { data, at, trouble, isLoading }) {
  // A lost connection is shown once for the whole page.
  const isOwn = trouble !== undefined && !(trouble instanceof ConnectionError);
  const isStale = isOwn && at !== undefined;
  const text = trouble instanceof Error ? trouble.message : String(trouble);
  return html`<section aria-busy=${isLoading}>
    ${title ? html`<h2>${title}</h2>` : nothing}
    ${isOwn ? html`<p class="trouble" role="alert">${text}</p>` : nothing}
    ${isStale ? html`<p class="notice">Data from ${ago(at)}:</p>` : nothing}
    ${isLoading && data === undefined ? html`<p class="hint">Loading …</p>` : nothing}
    ${data === undefined ? nothing : draw(data)}
  </section>`;
}
