/**
 * Starts a bulk operation from the console: it counts the matching dead letters, asks the operator to confirm, and then
 * opens the operation's page. It also has the labels of the operations.
 */
import { api, command, toQueryString } from "./client.js";
import { pluralize } from "./ui.js";

/** @typedef {"replay" | "discard" | "restore"} Verb */
/** @type {Record<Verb, { path: string, title: string, done: string, status: string }>} */
export const VERBS = {
  replay: { path: "/replays", title: "Replay", done: "sent again", status: "open" },
  discard: { path: "/discards", title: "Discard", done: "discarded", status: "open" },
  restore: {
    path: "/restores",
    title: "Restore",
    done: "restored",
    status: "discarded",
  },
};

/**
 * The options for bulk replays from the console: one dead letter is replayed first as a trial (`canary`), and the
 * operation pauses after 10 failures. For other settings, operators use the API or the REPL.
 */
const CAUTIOUS_OPTIONS = { canary: 1, stopAfterFailures: 10 };
const CAUTIOUS_NOTICE = `\n\nOne is replayed first, the others after it was handled. The operation pauses after ${CAUTIOUS_OPTIONS.stopAfterFailures} failures.`;

/**
 * The labels of the filter's fields, as in the list of dead letters.
 * @type {Record<string, string>}
 */
const FIELD_LABELS = { eventType: "event", fingerprint: "cause" };

/** @param {Record<string, unknown> | null} filter */
export const describeFilter = (filter) =>
  Object.entries(filter ?? {})
    .map(([name, value]) => `${FIELD_LABELS[name] ?? name} ${value}`)
    .join(", ");

/**
 * @param {Verb} verb
 * @param {Record<string, string>} filter
 * @param {{ dryRun?: boolean }} [options]
 */
export async function confirmAndStart(verb, filter, { dryRun = false } = {}) {
  const { path, title, status } = VERBS[verb];
  const fullFilter = { ...filter, status };
  const countResult = await api("GET", `/dead-letters/count${toQueryString(fullFilter)}`);
  if (countResult.count === 0) throw new Error(`No matching dead letter is ${status}.`);
  const body = {
    filter: fullFilter,
    until: countResult.until,
    ...(dryRun && { dryRun }),
  };
  if (dryRun) return startAndShow(path, body);
  const cautiousOptions =
    verb === "replay" && countResult.count > 1 ? CAUTIOUS_OPTIONS : {};
  const question = `${title} ${pluralize(countResult.count, "dead letter")} (${describeCounts(countResult)})?${"canary" in cautiousOptions ? CAUTIOUS_NOTICE : ""}`;
  if (verb !== "discard")
    return confirm(question)
      ? startAndShow(path, { ...body, ...cautiousOptions })
      : undefined;
  const reason = prompt(`${question} Why?`);
  return reason ? startAndShow(path, { ...body, reason }) : undefined;
}

/** @param {{ services: { service: string, count: number }[], unavailable: string[] }} countResult */
const describeCounts = ({ services, unavailable }) =>
  [
    ...services.map((entry) => `${entry.service} ${entry.count}`),
    ...unavailable.map((service) => `no answer from ${service}`),
  ].join(", ");

/** @param {string} path @param {object} body */
async function startAndShow(path, body) {
  const { id } = await command(path, body);
  location.hash = `/bulk/${id}`;
}
