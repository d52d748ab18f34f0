/**
 * The buttons and tables for pausing and resuming. A pause applies to a service's consumer, or to one type (`kind`) of
 * its jobs.
 */
import { api, command, mayChange } from "./client.js";
import { drawName } from "./id.js";
import { html, nothing } from "./lit-html.js";
import { fail, visit } from "./shell.js";
import { badge, drawAgo, drawTime, drawUnavailable, table } from "./ui.js";

/** @typedef {{ service: string, kind?: string | null | undefined }} Target */

/** @param {Target} target */
const describeTarget = ({ service, kind }) =>
  kind ? `the jobs ${kind} of ${service}` : `the consumer of ${service}`;

/** @param {Target} target @param {"Pause" | "Resume"} verb */
export async function promptPauseOrResume({ service, kind = null }, verb) {
  /** @type {{ effects?: any[] }} */
  const { effects = [] } = verb === "Pause" ? await loadPauses() : {};
  const effectEntry = effects.find(
    (entry) => entry.service === service && entry.kind === kind,
  );
  const effect = effectEntry ? `\n\nWhile it is paused: ${effectEntry.effect}\n\n` : " ";
  const reason = prompt(
    `${verb} ${describeTarget({ service, kind })}.${effect}Why?`,
  )?.trim();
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
    ? html`<button aria-label="${verb} ${describeTarget(target)}" @click=${() => promptPauseOrResume(target, verb)}>${verb}</button>`
    : nothing;

/**
 * Draws a Pause button. If the target is paused, it draws a Resume button instead, and says who has paused it and why.
 * @param {Target} target
 * @param {any} pause
 */
export const drawPause = (target, pause) =>
  pause
    ? html`${drawButton(target, "Resume")} ${badge("paused")} ${drawAgo(pause.pausedAt)} by ${drawName(pause.pausedBy)}: ${pause.reason}`
    : drawButton(target, "Pause");

/** Loads the pauses from the relay. If that fails, it returns empty lists, so that the rest of the page still works. */
export const loadPauses = () =>
  api("GET", "/pauses").catch(() => ({ items: [], history: [], unavailable: ["relay"] }));

/** @param {any[]} pauses @param {string[]} unavailable */
export const drawPauses = (pauses, unavailable = []) =>
  unavailable.length > 0
    ? drawUnavailable(unavailable)
    : table(
        pauses,
        [
          ["Paused", (pause) => drawTime(pause.pausedAt)],
          ["What", (pause) => describeTarget(pause)],
          ["By", (pause) => html`${drawName(pause.pausedBy)}: ${pause.reason}`],
          [
            "Resumed",
            (pause) =>
              pause.resumedAt ? drawTime(pause.resumedAt) : drawButton(pause, "Resume"),
          ],
          [
            "By",
            (pause) =>
              pause.resumedAt &&
              html`${drawName(pause.resumedBy)}${pause.resumeReason && `: ${pause.resumeReason}`}`,
          ],
        ],
        "There are none.",
      );
