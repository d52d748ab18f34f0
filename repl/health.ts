/**
 * `health`: the state of the cluster. Each line is requested separately with its own deadline, so a hanging part does
 * not hide the others; its last known state is shown instead.
 */

import { inTime } from "#backbone/basics";
import { needsConsumer, type Problem, type QueueDepth } from "#backbone/operations";
import { age, facts } from "#backbone/repl";
import { replCommand } from "./command.ts";

/** Time limit per line, in milliseconds. */
const PATIENCE_MS = 4_000;

interface Line {
  what: string;
  state: "ok" | "look" | "away";
  detail: string;
}

interface Relay {
  state: string;
  holder: string | null;
  streamFault?: string;
  tenure?: { stalled?: boolean; refusedKeys?: string[] } | null;
}

export const health = replCommand({
  command: "health",
  description: "Outboxes, queues, dead letters, and work that does not move.",
  example: "health",
  async run(ask) {
    const problems: Promise<{ items: Problem[] }> = ask("ops.problems");
    const lines = await Promise.all([
      look(
        "outboxes",
        ask("ops.relays"),
        ({
          items,
          unavailable,
        }: {
          items: {
            pending: number;
            failed: number;
            unroutable: number;
            oldestPendingAt: string | null;
          }[];
          unavailable: string[];
        }) => {
          const [oldest] = items
            .flatMap(({ oldestPendingAt }) => oldestPendingAt ?? [])
            .sort();
          const [pending, failed, unroutable] = [
            sum(items, "pending"),
            sum(items, "failed"),
            sum(items, "unroutable"),
          ];
          return {
            fine: failed + unroutable + unavailable.length === 0,
            detail: `${pending} pending${oldest ? `, the oldest for ${age(oldest)}` : ""}, ${unroutable} unroutable, ${failed} failed${missing(unavailable)}`,
          };
        },
      ),
      look(
        "relay",
        ask("relay.status"),
        ({ state, holder, tenure, streamFault }: Relay) => ({
          fine:
            holder !== null &&
            !streamFault &&
            !tenure?.stalled &&
            !tenure?.refusedKeys?.length,
          detail: `${state}, lease held by ${holder ?? "nobody"}${streamFault ? `; ${streamFault}` : ""}${tenure?.stalled ? "; rows are waiting, but nothing is published" : ""}${tenure?.refusedKeys?.length ? `; a full queue refuses ${tenure.refusedKeys.join(", ")}` : ""}`,
        }),
      ),
      look(
        "queues",
        Promise.all([
          ask("ops.queues"),
          inTime(PATIENCE_MS / 2, problems, late).catch(() => ({ items: [] })),
        ]),
        ([{ items }, found]: [{ items: QueueDepth[] }, { items: Problem[] }]) => {
          const paused = found.items.flatMap(({ code, subject }) =>
            code === "paused" ? subject : [],
          );
          const alone = items
            .filter(
              ({ name, consumers }) =>
                needsConsumer(name) && !consumers && !paused.includes(name),
            )
            .map(({ name }) => name);
          return {
            fine: alone.length === 0,
            detail: `${sum(items, "messages")} messages${alone.length > 0 ? `; no consumer for ${alone.join(", ")}` : ""}`,
          };
        },
      ),
      look(
        "dead letters",
        ask("ops.groupDeadLetters"),
        ({
          items,
          unavailable,
        }: {
          items: { count: number }[];
          unavailable: string[];
        }) => ({
          fine: items.length === 0 && unavailable.length === 0,
          detail: `${sum(items, "count")} open of ${items.length} causes${missing(unavailable)}`,
        }),
      ),
      look("progress", problems, ({ items }: { items: Problem[] }) => ({
        fine: items.length === 0,
        detail:
          items
            .map(({ message, remedy }) => `${message}; remedy: ${remedy}.`)
            .join("\n") || "all work moves",
      })),
    ]);
    const width = Math.max(...lines.map(({ what }) => what.length));
    // Reasons are shown completely, because operators need them.
    const text = facts(
      lines.flatMap(({ what, state, detail }) =>
        detail
          .split("\n")
          .map((part) => [`${what.padEnd(width)}  ${state.padEnd(4)}`, part] as const),
      ),
    );
    return { data: lines, text };
  },
});

const sum = <K extends string>(
  items: readonly Record<K, number | null>[],
  field: K,
): number => items.reduce((total, item) => total + (item[field] ?? 0), 0);
const missing = (services: readonly string[]): string =>
  services.length > 0 ? `; no answer from ${services.join(", ")}` : "";

const late = () => new Error(`No answer within ${PATIENCE_MS / 1000} seconds.`);
/** The last successful answer for each line in this terminal. */
const known = new Map<string, { at: number; detail: string }>();

async function look<T>(
  what: string,
  question: Promise<T>,
  judge: (answer: T) => { fine: boolean; detail: string },
): Promise<Line> {
  try {
    const { fine, detail } = judge(await inTime<T>(PATIENCE_MS, question, late));
    known.set(what, { at: Date.now(), detail });
    return { what, state: fine ? "ok" : "look", detail };
  } catch (error) {
    const last = known.get(what);
    const before = last ? ` (${age(new Date(last.at))} ago: ${last.detail})` : "";
    return {
      what,
      state: "away",
      detail: `${error instanceof Error ? error.message : String(error)}${before}`,
    };
  }
}
