/** The page of one dead letter. It shows the cause and the payload, with buttons for the allowed actions. */
import { api, command, host, mayChange } from "../client.js";
import { drawId, drawName } from "../id.js";
import { html, nothing } from "../lit-html.js";
import { badge, drawAuditDetail, drawFields, drawJson, drawTime, table } from "../ui.js";

/** How often the page is refreshed while the dead letter is being replayed. */
const REFRESH_MS = 1_000;

/** @param {import("../shell.js").Visit} visit */
export async function deadLetterPage({ id, reload, fail, pause }) {
  const path = `/dead-letters/${encodeURIComponent(id)}`;
  const deadLetter = await api("GET", path);
  if (deadLetter.status === "replaying")
    void pause(REFRESH_MS).then((isStillOpen) => (isStillOpen ? reload() : undefined));
  const versionHeader = { "if-match": `"${deadLetter.version}"` };
  /** @param {string} verb @param {object} body */
  const act = (verb, body) =>
    command(`${path}/${verb}`, body, versionHeader).then(reload, fail);
  const isAllowed = (/** @type {string} */ verb) =>
    mayChange() && deadLetter.legal.includes(verb);
  const dryRun = () =>
    api("POST", `${path}/replay`, { dryRun: true }).then((result) => {
      const { allowed, refusal, queue, eventId } = result;
      alert(
        allowed
          ? `It would be sent to ${queue} as ${eventId}.`
          : `Not possible: ${refusal.message}`,
      );
    }, fail);
  const replay = () => {
    if (!deadLetter.compensatedAt) void act("replay", {});
    else if (confirm("It was compensated, and a replay does not undo that. Replay it?"))
      void act("replay", { force: true });
  };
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
        deadLetter.payload === null
          ? { body: JSON.parse(text) }
          : { payload: JSON.parse(text) };
      api("PATCH", path, change, versionHeader).then(reload, fail);
    } catch (error) {
      fail(
        new Error(`This is not JSON: ${error instanceof Error ? error.message : error}`),
      );
    }
  };
  const originalText =
    deadLetter.payload === null
      ? deadLetter.body
      : JSON.stringify(deadLetter.payload, null, 2);
  /** Disables the buttons that would send the stored payload while the field has another one. */
  const markUnsaved = () => {
    // A textarea turns every line break into \n, so do the same to the original text before comparing them.
    const value = document.querySelector("textarea")?.value;
    const isUnsaved =
      value !== undefined && value !== originalText.replace(/\r\n?/g, "\n");
    for (const button of document.querySelectorAll(".replays"))
      button.toggleAttribute("disabled", isUnsaved);
    document.querySelector(".unsaved")?.toggleAttribute("hidden", !isUnsaved);
  };
  // The page is drawn into the existing elements, which may still be disabled from before a save.
  requestAnimationFrame(markUnsaved);
  return html`<h1>${deadLetter.eventType} in ${deadLetter.consumer} ${badge(deadLetter.status)}</h1>
    ${drawFields([
      ["Id", drawId(deadLetter.id)],
      [
        "Event",
        deadLetter.eventId
          ? drawId(deadLetter.eventId, host.linkEvent(deadLetter.eventId))
          : "not readable",
      ],
      ["Failed with", `${deadLetter.code}: ${deadLetter.message}`],
      ["In the code", deadLetter.place ?? "–"],
      [
        "Compensated",
        deadLetter.compensatedAt ? drawTime(deadLetter.compensatedAt) : "no",
      ],
      ["Attempts", `${deadLetter.attempts}, episode ${deadLetter.episode}`],
      ["Dead since", drawTime(deadLetter.deadAt)],
      [
        "Contract",
        deadLetter.contract.ok
          ? badge("fits")
          : `${deadLetter.contract.code}: ${deadLetter.contract.message}`,
      ],
      ...Object.entries(host.tenantFields).map(
        /** @returns {[string, import("../ui.js").Content]} */ ([title, field]) => [
          title,
          drawName(deadLetter[field]),
        ],
      ),
      ...(deadLetter.reason
        ? [/** @type {[string, string]} */ (["Reason", deadLetter.reason])]
        : []),
    ])}
    <p class="verbs">
      ${isAllowed("replay") ? html`<button class="replays" @click=${dryRun}>Dry run</button><button class="replays" @click=${replay}>Replay</button>` : nothing}
      ${isAllowed("discard") ? html`<button @click=${discard}>Discard</button>` : nothing}
      ${isAllowed("restore") ? html`<button @click=${() => act("restore", {})}>Restore</button>` : nothing}
      <span class="unsaved hint" hidden>Save the change first, or reload the page to drop it.</span>
    </p>
    <h2>${deadLetter.payload === null ? "Body" : "Payload"}</h2>
    ${
      isAllowed("edit") && !deadLetter.bodyTruncated
        ? html`<form @submit=${edit}>
            <textarea name="payload" rows="14" spellcheck="false" aria-label="Payload" .value=${originalText} @input=${markUnsaved}></textarea>
            <p><button>Save the change</button> <span class="hint">The payload must match the contract. The event's id can't be changed.</span></p>
          </form>`
        : html`<pre>${originalText}</pre>`
    }
    <h2>Attempts</h2>
    ${table(deadLetter.errors, [
      ["Episode", (/** @type {any} */ error) => error.episode, "number"],
      ["Attempt", (error) => error.attempt, "number"],
      ["At", (error) => drawTime(error.at)],
      ["Code", (error) => error.code],
      ["Message", (error) => error.message],
    ])}
    <h2>Audit</h2>
    ${table(deadLetter.audit, [
      ["At", (/** @type {any} */ entry) => drawTime(entry.at)],
      ["Step", (entry) => entry.step],
      ["By", (entry) => drawName(entry.actorId)],
      ["Detail", (entry) => drawAuditDetail(entry.detail)],
    ])}
    <details><summary>AMQP properties</summary>${drawJson(deadLetter.properties)}</details>`;
}
