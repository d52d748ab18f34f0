/** A dead letter: its cause, its content and the possible actions. */
import { api, command, host, mayChange } from "../client.js";
import { idOf, named } from "../id.js";
import { html, nothing } from "../lit-html.js";
import { badge, detailOf, facts, json, table, when } from "../ui.js";

/** Refresh interval while it is being replayed, in milliseconds. */
const LOOK_AGAIN_MS = 1_000;

/** @param {import("../shell.js").Visit} visit */
export async function deadLetter({ id, reload, fail, pause }) {
  const path = `/dead-letters/${encodeURIComponent(id)}`;
  const letter = await api("GET", path);
  if (letter.status === "replaying")
    void pause(LOOK_AGAIN_MS).then((isHere) => (isHere ? reload() : undefined));
  const version = { "if-match": `"${letter.version}"` };
  /** @param {string} verb @param {object} body */
  const act = (verb, body) =>
    command(`${path}/${verb}`, body, version).then(reload, fail);
  const may = (/** @type {string} */ step) => mayChange() && letter.legal.includes(step);
  const tryOut = () =>
    api("POST", `${path}/replay`, { dryRun: true }).then((verdict) => {
      const { allowed, refusal, queue, eventId } = verdict;
      alert(
        allowed
          ? `It would be sent to ${queue} as ${eventId}.`
          : `Not possible: ${refusal.message}`,
      );
    }, fail);
  const discard = () => {
    const reason = prompt("Reason for discarding it:");
    if (reason) void act("discard", { reason });
  };
  const edit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const text = String(
      new FormData(/** @type {HTMLFormElement} */ (event.target)).get("payload"),
    );
    try {
      const change =
        letter.payload === null
          ? { body: JSON.parse(text) }
          : { payload: JSON.parse(text) };
      api("PATCH", path, change, version).then(reload, fail);
    } catch (error) {
      fail(
        new Error(`This is not JSON: ${error instanceof Error ? error.message : error}`),
      );
    }
  };
  const editable =
    letter.payload === null ? letter.body : JSON.stringify(letter.payload, null, 2);
  const replay = () => {
    const typed = document.querySelector("textarea")?.value;
    // A text field has only one kind of line break.
    if (typed === undefined || typed === editable.replace(/\r\n?/g, "\n"))
      return act("replay", {});
    fail(new Error("Save the change first, or reload the page to drop it."));
  };
  return html`<h1>${letter.eventType} in ${letter.consumer} ${badge(letter.status)}</h1>
    ${facts([
      ["Id", idOf(letter.id)],
      [
        "Event",
        letter.eventId
          ? idOf(letter.eventId, host.linkEvent(letter.eventId))
          : "not readable",
      ],
      ["Failed with", `${letter.code}: ${letter.message}`],
      ["In the code", letter.place ?? "–"],
      ["Compensated", letter.compensatedAt ? when(letter.compensatedAt) : "no"],
      ["Attempts", `${letter.attempts}, episode ${letter.episode}`],
      ["Dead since", when(letter.deadAt)],
      [
        "Contract",
        letter.contract.ok
          ? badge("fits")
          : `${letter.contract.code}: ${letter.contract.message}`,
      ],
      ...Object.entries(host.tenantFields).map(
        /** @returns {[string, import("../ui.js").Content]} */ ([title, field]) => [
          title,
          named(letter[field]),
        ],
      ),
      ...(letter.reason
        ? [/** @type {[string, string]} */ (["Reason", letter.reason])]
        : []),
    ])}
    <p class="verbs">
      ${may("replay") ? html`<button @click=${tryOut}>Dry run</button><button @click=${replay}>Replay</button>` : nothing}
      ${may("discard") ? html`<button @click=${discard}>Discard</button>` : nothing}
      ${may("restore") ? html`<button @click=${() => act("restore", {})}>Restore</button>` : nothing}
    </p>
    <h2>${letter.payload === null ? "Body" : "Payload"}</h2>
    ${
      may("edit") && !letter.bodyTruncated
        ? html`<form @submit=${edit}>
            <textarea name="payload" rows="14" spellcheck="false" aria-label="Payload" .value=${editable}></textarea>
            <p><button>Save the change</button> <span class="hint">The payload must match the contract. The event's id can't be changed.</span></p>
          </form>`
        : html`<pre>${editable}</pre>`
    }
    <h2>Attempts</h2>
    ${table(letter.errors, [
      ["Episode", (/** @type {any} */ error) => error.episode, "number"],
      ["Attempt", (error) => error.attempt, "number"],
      ["At", (error) => when(error.at)],
      ["Code", (error) => error.code],
      ["Message", (error) => error.message],
    ])}
    <h2>Audit</h2>
    ${table(letter.audit, [
      ["At", (/** @type {any} */ step) => when(step.at)],
      ["Step", (step) => step.step],
      ["By", (step) => named(step.actorId)],
      ["Detail", (step) => detailOf(step.detail)],
    ])}
    <details><summary>AMQP properties</summary>${json(letter.properties)}</details>`;
}
