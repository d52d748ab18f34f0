/**
 * Defines the element `<id-ref>`, which shows a shortened id with a button that copies the whole id. For a person or a
 * tenant, it also shows the name.
 */
import { host } from "./client.js";
import { html, nothing, render } from "./lit-html.js";

/** Matches a UUID or a SHA-256 id, also inside a longer id such as `search:0198…` or `review/0198…/1`. */
const ID_PATTERN = /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|sha256-[0-9a-f]{64}/;
/** @param {string} text */
export const isId = (text) => ID_PATTERN.test(text);
/**
 * How many characters of an id's end are shown. The beginning is less useful, because it encodes the time of creation.
 */
const VISIBLE_ID_LENGTH = 8;

/**
 * The names that were loaded, by id. The value is undefined if the server knows no name for the id.
 * @type {Map<string, string | undefined>}
 */
const names = new Map();
/**
 * The callbacks of the elements that are waiting for a name, by id.
 * @type {Map<string, Set<() => void>>}
 */
const pendingCallbacks = new Map();

/** Loads the names that elements are waiting for, up to 100 in one request, and then redraws those elements. */
async function loadNames() {
  const ids = [...pendingCallbacks.keys()].slice(0, 100);
  const callbacksById = new Map(ids.map((id) => [id, pendingCallbacks.get(id)]));
  for (const id of ids) pendingCallbacks.delete(id);
  try {
    const { items } = await host.findNames(ids);
    for (const id of ids) names.set(id, undefined);
    for (const { id, name } of items) names.set(id, name);
  } catch {
    // The error is ignored: the element still shows the id, and requests the name again when the page is next drawn.
  }
  for (const callbacks of callbacksById.values())
    for (const callback of callbacks ?? []) callback();
  if (pendingCallbacks.size > 0) void loadNames();
}

/** @param {string} id @param {() => void} onLoaded */
function requestName(id, onLoaded) {
  if (names.has(id)) return;
  if (pendingCallbacks.size === 0) setTimeout(loadNames);
  pendingCallbacks.set(id, (pendingCallbacks.get(id) ?? new Set()).add(onLoaded));
}

/** @param {string} text */
async function copy(text) {
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  // The clipboard API needs https. Without it, select the text in a temporary field and copy the selection.
  const area = document.createElement("textarea");
  area.value = text;
  document.body.append(area);
  area.select();
  document.execCommand("copy");
  area.remove();
}

const COPY_ICON = html`<svg viewBox="0 0 16 16" aria-hidden="true"><path d="M5.5 5.5h8v8h-8zM10.5 5.5v-3h-8v8h3"></path></svg>`;
const COPIED_ICON = html`<svg viewBox="0 0 16 16" aria-hidden="true"><path d="M3 8.5l3.5 3.5L13 4.5"></path></svg>`;

/**
 * `isNamed` is true for the id of a person or a tenant, whose name is then looked up.
 * @typedef {{ id: string, href?: string, isNamed?: boolean }} Ref
 */

class IdRef extends HTMLElement {
  /** @type {Ref | undefined} */
  #ref;
  #isCopied = false;

  /** @param {Ref} ref */
  set of(ref) {
    this.#ref = ref;
    if (ref.isNamed && ID_PATTERN.exec(ref.id)?.[0] === ref.id)
      requestName(ref.id, () => this.#draw());
    this.#draw();
  }

  #copy = async () => {
    await copy(/** @type {Ref} */ (this.#ref).id);
    this.#isCopied = true;
    this.#draw();
    setTimeout(() => {
      this.#isCopied = false;
      this.#draw();
    }, 1_500);
  };

  #draw() {
    const { id, href } = /** @type {Ref} */ (this.#ref);
    const shortId = id.replace(
      ID_PATTERN,
      (fullId) => `…${fullId.slice(-VISIBLE_ID_LENGTH)}`,
    );
    const name = names.get(id);
    const text = html`${name ? html`${name} ` : nothing}<code title=${id}>${shortId}</code>`;
    render(
      html`${href ? html`<a href=${href}>${text}</a>` : text}${
        shortId !== id
          ? html`<button class="copy" title="Copy ${id}" aria-label="Copy the id ${id}" @click=${this.#copy}>${this.#isCopied ? COPIED_ICON : COPY_ICON}</button>`
          : nothing
      }`,
      this,
    );
  }
}

customElements.define("id-ref", IdRef);

/**
 * Renders a shortened id, or a dash if there is none.
 * @param {string | null | undefined} id
 * @param {string} [href] makes the id a link to this address
 */
export const drawId = (id, href) =>
  id ? html`<id-ref .of=${{ id, href }}></id-ref>` : "–";

/**
 * Renders the id of a person or a tenant together with their name.
 * @param {string | null | undefined} id
 */
export const drawName = (id) =>
  id ? html`<id-ref .of=${{ id, isNamed: true }}></id-ref>` : "–";

/**
 * Renders a text, and adds the name of the person or tenant to each id in it.
 * @param {string} text
 */
export const drawWithNames = (text) =>
  text.split(/(\s)/).map((word) => (isId(word) ? drawName(word) : word));
