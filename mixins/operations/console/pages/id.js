/** `<id-ref .of=${...}>` shows an id in short form with the name of its object. Copying gives the complete id. */
import { host } from "./client.js";
import { html, nothing, render } from "./lit-html.js";

/** Ids alone or within longer ones: `search:0198…`, `review/0198…/1`, `search:sha256-0198…`. */
const LONG = /[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|sha256-[0-9a-f]{64}/;
/** @param {string} text */
export const isId = (text) => LONG.test(text);
/** Ids begin with their time of creation and differ at the end. */
const SHOWN = 8;

/** Names by id. undefined: requested or unknown. @type {Map<string, string | undefined>} */
const names = new Map();
/** Callbacks of elements that wait for a name. @type {Map<string, Set<() => void>>} */
const waiting = new Map();

/** Requests all names of a page at once. */
async function askNames() {
  const ids = [...waiting.keys()].slice(0, 100);
  const told = new Map(ids.map((id) => [id, waiting.get(id)]));
  for (const id of ids) waiting.delete(id);
  try {
    const { items } = await host.findNames(ids);
    for (const id of ids) names.set(id, undefined);
    for (const { id, name } of items) names.set(id, name);
  } catch {
    // The id remains visible, and the next page requests the name again.
  }
  for (const tell of told.values()) for (const one of tell ?? []) one();
  if (waiting.size > 0) void askNames();
}

/** @param {string} id @param {() => void} onKnown */
function learn(id, onKnown) {
  if (names.has(id)) return;
  if (waiting.size === 0) setTimeout(askNames);
  waiting.set(id, (waiting.get(id) ?? new Set()).add(onKnown));
}

/** @param {string} text */
async function copy(text) {
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  // Without https, browsers can copy only selected text.
  const area = document.createElement("textarea");
  area.value = text;
  document.body.append(area);
  area.select();
  document.execCommand("copy");
  area.remove();
}

const COPY = html`<svg viewBox="0 0 16 16" aria-hidden="true"><path d="M5.5 5.5h8v8h-8zM10.5 5.5v-3h-8v8h3"></path></svg>`;
const DONE = html`<svg viewBox="0 0 16 16" aria-hidden="true"><path d="M3 8.5l3.5 3.5L13 4.5"></path></svg>`;

/** @typedef {{ id: string, href?: string, isNamed?: boolean }} Ref `isNamed`: the id of a person or a tenant */

class IdRef extends HTMLElement {
  /** @type {Ref | undefined} */
  #ref;
  #copied = false;

  /** @param {Ref} ref */
  set of(ref) {
    this.#ref = ref;
    if (ref.isNamed && LONG.exec(ref.id)?.[0] === ref.id)
      learn(ref.id, () => this.#draw());
    this.#draw();
  }

  #copy = async () => {
    await copy(/** @type {Ref} */ (this.#ref).id);
    this.#copied = true;
    this.#draw();
    setTimeout(() => {
      this.#copied = false;
      this.#draw();
    }, 1_500);
  };

  #draw() {
    const { id, href } = /** @type {Ref} */ (this.#ref);
    const short = id.replace(LONG, (long) => `…${long.slice(-SHOWN)}`);
    const name = names.get(id);
    const text = html`${name ? html`${name} ` : nothing}<code title=${id}>${short}</code>`;
    render(
      html`${href ? html`<a href=${href}>${text}</a>` : text}${
        short !== id
          ? html`<button class="copy" title="Copy ${id}" aria-label="Copy the id ${id}" @click=${this.#copy}>${this.#copied ? DONE : COPY}</button>`
          : nothing
      }`,
      this,
    );
  }
}

customElements.define("id-ref", IdRef);

/** @param {string | null | undefined} id @param {string} [href] target of the link */
export const idOf = (id, href) =>
  id ? html`<id-ref .of=${{ id, href }}></id-ref>` : "–";

/** Shows a person or a tenant by name. @param {string | null | undefined} id */
export const named = (id) =>
  id ? html`<id-ref .of=${{ id, isNamed: true }}></id-ref>` : "–";

/** A sentence, with a name for each word that is an id. @param {string} text */
export const withNames = (text) =>
  text.split(/(\s)/).map((word) => (isId(word) ? named(word) : word));
