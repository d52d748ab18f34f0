/**
 * The console's page for rebuilding the search index and rotating the signing keys. Each button asks for confirmation.
 */
import { api, command } from "../api.js";
import { connection } from "../connection.js";
import { html, nothing } from "../lit-html.js";
import { drawInParts } from "../parts.js";
import { badge, drawFields, drawTime } from "../ui.js";

/** @param {any} rebuild */
const drawRebuild = ({
  state,
  phase,
  failure,
  startedAt,
  finishedAt,
  events,
  documents,
}) =>
  drawFields([
    ["State", html`${badge(state)} ${phase ?? failure ?? ""}`],
    ["Begun", drawTime(startedAt)],
    ["Finished", drawTime(finishedAt)],
    ["So far", `${events} events read, ${documents} documents written`],
  ]);

/** @param {import("../shell.js").Visit} visit */
export function maintenance(visit) {
  const { reload, fail } = visit;
  const confirmAndSend =
    (
      /** @type {string} */ path,
      /** @type {object} */ body,
      /** @type {string} */ question,
    ) =>
    () => {
      if (confirm(question)) command(path, body).then(reload, fail);
    };
  const parts = [
    {
      title: "Search index",
      load: () => api("GET", "/ops/search/rebuild"),
      draw: (/** @type {any} */ rebuild) => html`<p>
          Builds a new index from the event log and switches to it when it is complete. Search keeps working
          meanwhile. Necessary after a change of SEARCH_LANGUAGES, or if search results are missing.
        </p>
        ${rebuild.startedAt ? drawRebuild(rebuild) : nothing}
        <p class="verbs"><button ?disabled=${rebuild.state === "running"}
          @click=${confirmAndSend("/ops/search/rebuild", {}, "Rebuild the search index?")}>Rebuild the index</button></p>`,
      everyMs: 3_000,
    },
    {
      title: "Signing keys",
      load: async () => (await connection.fetch("/.well-known/jwks.json")).json(),
      draw: (/** @type {any} */ { keys }) => html`<p>
          Access tokens are signed with the newest key. A rotation creates a new key; tokens signed with the old one
          remain valid for a day. If a key may have leaked, revoke it: all clients then need a new token immediately.
        </p>
        ${drawFields([["Keys in use", keys.length]])}
        <p class="verbs">
          <button @click=${confirmAndSend("/ops/keys/rotate", {}, "Sign with a new key from now on?")}>Rotate keys</button>
          <button @click=${confirmAndSend("/ops/keys/rotate", { revoke: true }, "Sign with a new key, and invalidate all tokens signed with the old ones?")}>Rotate and revoke</button>
        </p>`,
    },
  ];
  return drawInParts(
    visit,
    "/maintenance",
    parts,
    (sections) => html`<h1>Maintenance</h1> ${sections}`,
  );
}
