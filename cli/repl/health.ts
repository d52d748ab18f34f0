/**
 * The REPL command `health`, which shows the state of the cluster. Each check has its own request and timeout, so that
 * a part that hangs doesn't hide the others. A check that gets no response shows its last result.
 */

import { withTimeout } from "#backbone/basics";
import { needsConsumer, type Problem, type QueueDepth } from "#backbone/operations";
import { formatAge, formatFields } from "#backbone/repl";
import { messageOfError } from "#backbone/support";
import { replCommand } from "./command.ts";

/** How long each check waits for its response, in milliseconds. */
const CHECK_TIMEOUT_MS = 4_000;

interface CheckResult {
  what: string;
  /**
   * `look` means that an operator should look into a problem. `away` means that the check's request has failed or timed
   * out.
   */
  state: "ok" | "look" | "away";
  detail: string;
}

interface RelayStatus {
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
      runCheck(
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
            isHealthy: failed + unroutable + unavailable.length === 0,
            detail: `${pending} pending${oldest ? `, the oldest for ${formatAge(oldest)}` : ""}, ${unroutable} unroutable, ${failed} failed${formatUnavailable(unavailable)}`,
          };
        },
      ),
      runCheck(
        "relay",
        ask("relay.status"),
        ({ state, holder, tenure, streamFault }: RelayStatus) => ({
          isHealthy:
            holder !== null &&
            !streamFault &&
            !tenure?.stalled &&
            !tenure?.refusedKeys?.length,
          detail: `${state}, lease held by ${holder ?? "nobody"}${streamFault ? `; ${streamFault}` : ""}${tenure?.stalled ? "; rows are waiting, but nothing is published" : ""}${tenure?.refusedKeys?.length ? `; a full queue refuses ${tenure.refusedKeys.join(", ")}` : ""}`,
        }),
      ),
      runCheck(
        "queues",
        Promise.all([
          ask("ops.queues"),
          withTimeout(CHECK_TIMEOUT_MS / 2, problems, createTimeoutError).catch(() => ({
            items: [],
          })),
        ]),
        ([{ items }, problemList]: [{ items: QueueDepth[] }, { items: Problem[] }]) => {
          const paused = problemList.items.flatMap(({ code, subject }) =>
            code === "paused" ? subject : [],
          );
          const queuesWithoutConsumer = items
            .filter(
              ({ name, consumers }) =>
                needsConsumer(name) && !consumers && !paused.includes(name),
            )
            .map(({ name }) => name);
          return {
            isHealthy: queuesWithoutConsumer.length === 0,
            detail: `${sum(items, "messages")} messages${queuesWithoutConsumer.length > 0 ? `; no consumer for ${queuesWithoutConsumer.join(", ")}` : ""}`,
          };
        },
      ),
      runCheck(
        "dead letters",
        ask("ops.groupDeadLetters"),
        ({
          items,
          unavailable,
        }: {
          items: { count: number }[];
          unavailable: string[];
        }) => ({
          isHealthy: items.length === 0 && unavailable.length === 0,
          detail: `${sum(items, "count")} open of ${items.length} causes${formatUnavailable(unavailable)}`,
        }),
      ),
      runCheck("progress", problems, ({ items }: { items: Problem[] }) => ({
        isHealthy: items.length === 0,
        detail:
          items
            .map(({ message, remedy }) => `${message}; remedy: ${remedy}.`)
            .join("\n") || "all work moves",
      })),
    ]);
    const width = Math.max(...lines.map(({ what }) => what.length));
    // The details are printed line by line and are never truncated, because operators need the complete reasons.
    const text = formatFields(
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
const formatUnavailable = (services: readonly string[]): string =>
  services.length > 0 ? `; no answer from ${services.join(", ")}` : "";

const createTimeoutError = () =>
  new Error(`No answer within ${CHECK_TIMEOUT_MS / 1000} seconds.`);
/**
 * The last result of each check in this REPL session, with its time. It is shown when the check later gets no response.
 */
const lastResults = new Map<string, { at: number; detail: string }>();

async function runCheck<T>(
  checkName: string,
  request: Promise<T>,
  evaluate: (answer: T) => { isHealthy: boolean; detail: string },
): Promise<CheckResult> {
  try {
    const { isHealthy, detail } = evaluate(
      await withTimeout<T>(CHECK_TIMEOUT_MS, request, createTimeoutError),
    );
    lastResults.set(checkName, { at: Date.now(), detail });
    return { what: checkName, state: isHealthy ? "ok" : "look", detail };
  } catch (error) {
    const lastResult = lastResults.get(checkName);
    const lastResultText = lastResult
      ? ` (${formatAge(new Date(lastResult.at))} ago: ${lastResult.detail})`
      : "";
    return {
      what: checkName,
      state: "away",
      detail: `${messageOfError(error)}${lastResultText}`,
    };
  }
}
