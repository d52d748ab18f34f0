/** The REPL commands `outbox failed`, `outbox retry` and `outbox discard`, for events that can't be published. */
import type { FailedRow } from "../../../outbox/action-schemas.ts";
import {
  type Arguments,
  type Ask,
  integerOption,
  type Output,
  omitUndefined,
  stringOption,
  toOutput,
  UsageError,
} from "./command.ts";
import { formatTable, formatTime, formatUnavailable } from "./table.ts";

async function listFailedRows(ask: Ask, args: Arguments): Promise<Output> {
  const state = args.options.discarded === true ? "discarded" : undefined;
  const params = omitUndefined({
    service: stringOption(args, "service"),
    limit: integerOption(args, "limit"),
    state,
  });
  const data: { items: FailedRow[]; unavailable: string[] } = await ask(
    "listFailedRows",
    params,
  );
  const text = formatTable(
    data.items,
    [
      { title: "id", value: (row) => row.id, whole: true },
      { title: "service", value: (row) => row.service, whole: true },
      { title: "event", value: (row) => row.eventType, whole: true },
      {
        title: "failed",
        value: (row) => formatTime(row.failedAt),
        whole: true,
        wraps: true,
      },
      { title: "why", value: (row) => row.discarded?.reason ?? row.failure ?? "" },
    ],
    state ? "There are no discarded events." : "All events can be published.",
  );
  return { data, text: text + formatUnavailable(data.unavailable) };
}

/**
 * Creates the verbs `retry` and `discard` of a command. `outbox` uses them for failed rows, and `jobs` for failed jobs.
 */
export function createRetryAndDiscard<T extends { service: string }>(
  command: string,
  noun: "Row" | "Job",
  describe: (item: T) => string,
  retriedText: string,
) {
  const readTarget = (args: Arguments, verb: string): { id: string; service: string } => {
    const service = stringOption(args, "service");
    if (typeof args.id !== "string" || service === undefined)
      throw new UsageError(
        `${command} ${verb} needs the ${noun.toLowerCase()}'s id and --service, both as \`${command} failed\` shows them.`,
      );
    return { id: args.id, service };
  };
  const createFormatter = (result: string) => (item: T) =>
    `${describe(item)} of ${item.service} ${result}.`;
  return {
    retry: async (ask: Ask, args: Arguments): Promise<Output> =>
      toOutput(
        ask(`retryFailed${noun}`, readTarget(args, "retry")),
        createFormatter(retriedText),
      ),
    async discard(ask: Ask, args: Arguments): Promise<Output> {
      const params = {
        ...readTarget(args, "discard"),
        reason: stringOption(args, "reason"),
      };
      if (params.reason === undefined)
        throw new UsageError(`${command} discard needs --reason "why".`);
      return toOutput(
        ask(`discardFailed${noun}`, params),
        createFormatter("was discarded"),
      );
    },
  };
}

const describeRow = ({ eventType, id }: FailedRow): string => `${eventType} ${id}`;

export const failedRowVerbs = {
  failed: listFailedRows,
  ...createRetryAndDiscard("outbox", "Row", describeRow, "will be sent again"),
};
