/** Names of bulk operations in the console, and how to start one: count, confirm the number, then show the progress. */
import { api, command, queryOf } from "./client.js";
import { count } from "./ui.js";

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

/** The console always replays cautiously. REST and the REPL offer other settings. */
const CAREFUL = { canary: 1, stopAfterFailures: 10 };
const CAREFULLY = `\n\nOne is replayed first, the others after it was handled. The operation pauses after ${CAREFUL.stopAfterFailures} failures.`;

/** Field names as shown in the list. @type {Record<string, string>} */
const FIELDS = { eventType: "event", fingerprint: "cause" };

/** @param {Record<string, unknown> | null} filter */
export const filterWords = (filter) =>
  Object.entries(filter ?? {})
    .map(([name, value]) => `${FIELDS[name] ?? name} ${value}`)
    .join(", ");

/**
 * @param {Verb} verb
 * @param {Record<string, string>} filter
 * @param {{ dryRun?: boolean }} [options]
 */
export async function begin(verb, filter, { dryRun = false } = {}) {
  const { path, title, status } = VERBS[verb];
  const wanted = { ...filter, status };
  const counted = await api("GET", `/dead-letters/count${queryOf(wanted)}`);
  if (counted.count === 0) throw new Error(`No matching dead letter is ${status}.`);
  const body = { filter: wanted, until: counted.until, ...(dryRun && { dryRun }) };
  if (dryRun) return started(path, body);
  const stage = verb === "replay" && counted.count > 1 ? CAREFUL : {};
  const question = `${title} ${count(counted.count, "dead letter")} (${perService(counted)})?${"canary" in stage ? CAREFULLY : ""}`;
  if (verb !== "discard")
    return confirm(question) ? started(path, { ...body, ...stage }) : undefined;
  const reason = prompt(`${question} Why?`);
  return reason ? started(path, { ...body, reason }) : undefined;
}

/** @param {{ services: { service: string, count: number }[], unavailable: string[] }} counted */
const perService = ({ services, unavailable }) =>
  [
    ...services.map((one) => `${one.service} ${one.count}`),
    ...unavailable.map((service) => `no answer from ${service}`),
  ].join(", ");

/** @param {string} path @param {object} body */
async function started(path, body) {
  const { id } = await command(path, body);
  location.hash = `/bulk/${id}`;
}
