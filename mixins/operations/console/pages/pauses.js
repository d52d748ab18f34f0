/** Pausing and resuming a service's consumer, or with `kind` one kind of its jobs. */
import { api, command, mayChange } from "./client.js";
import { named } from "./id.js";
import { html, nothing } from "./lit-html.js";
import { fail, visit } from "./shell.js";
import { agoOf, badge, gaps, table, when } from "./ui.js";

/** @typedef {{ service: string, kind?: string | null | undefined }} Target */

/** @param {Target} target */
const describe = ({ service, kind }) =>
  kind ? `the jobs ${kind} of ${service}` : `the consumer of ${service}`;

/** @param {Target} target @param {"Pause" | "Resume"} verb */
export async function askToChange({ service, kind = null }, verb) {
  /** @type {{ effects?: any[] }} */
  const { effects = [] } = verb === "Pause" ? await loadPauses() : {};
  const found = effects.find((one) => one.service === service && one.kind === kind);
  const effect = found ? `\n\nWhile it is paused: ${found.effect}\n\n` : " ";
  const reason = prompt(`${verb} ${describe({ service, kind })}.${effect}Why?`)?.trim();
  if (reason === undefined) return;
  if (!reason && verb === "Pause") return fail(new Error("A pause needs a reason."));
  const body = { service, ...(kind && { kind }), ...(reason && { reason }) };
  command(verb === "Pause" ? "/pauses" : "/pauses/resume", body).then(({ warning }) => {
    if (warning) alert(warning);
    return visit();
  }, fail);
}

/** @param {Target} target @param {"Pause" | "Resume"} verb */
const drawButton = (target, verb) =>
  mayChange()
    ? html`<button aria-label="${verb} ${describe(target)}" @click=${() => askToChange(target, verb)}>${verb}</button>`
    : nothing;

/** Who has paused it and why, and the step that is possible. @param {Target} target @param {any} pause */
export const drawPause = (target, pause) =>
  pause
    ? html`${drawButton(target, "Resume")} ${badge("paused")} ${agoOf(pause.pausedAt)} by ${named(pause.pausedBy)}: ${pause.reason}`
    : drawButton(target, "Pause");

/** The pages that show them beside other things also work without a relay. */
export const loadPauses = () =>
  api("GET", "/pauses").catch(() => ({ items: [], history: [], unavailable: ["relay"] }));

/** @param {any[]} pauses @param {string[]} unavailable */
export const drawPauses = (pauses, unavailable = []) =>
  unavailable.length > 0
    ? gaps(unavailable)
    : table(
        pauses,
        [
          ["Paused", (one) => when(one.pausedAt)],
          ["What", (one) => describe(one)],
          ["By", (one) => html`${named(one.pausedBy)}: ${one.reason}`],
          [
            "Resumed",
            (one) => (one.resumedAt ? when(one.resumedAt) : drawButton(one, "Resume")),
          ],
          [
            "By",
            (one) =>
              one.resumedAt &&
              html`${named(one.resumedBy)}${one.resumeReason && `: ${one.resumeReason}`}`,
          ],
        ],
        "There are none.",
      );
