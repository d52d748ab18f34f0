/** `outbox failed | retry | discard`: events that can't be published. */
import type { FailedRow } from "../../outbox/action-schemas.ts";
import {
  type Arguments,
  type Ask,
  asked,
  defined,
  integerOption,
  type Output,
  stringOption,
  UsageError,
} from "./command.ts";
import { away, table, when } from "./table.ts";

async function failed(ask: Ask, args: Arguments): Promise<Output> {
  const state = args.options.discarded === true ? "discarded" : undefined;
  const params = defined({
    service: stringOption(args, "service"),
    limit: integerOption(args, "limit"),
    state,
  });
  const data: { items: FailedRow[]; unavailable: string[] } = await ask(
    "listFailedRows",
    params,
  );
  const text = table(
    data.items,
    [
      { title: "id", value: (row) => row.id, whole: true },
      { title: "service", value: (row) => row.service, whole: true },
      { title: "event", value: (row) => row.eventType },
      { title: "failed", value: (row) => when(row.failedAt) },
      { title: "why", value: (row) => row.discarded?.reason ?? row.failure ?? "" },
    ],
    state ? "There are no discarded events." : "All events can be published.",
  );
  return { data, text: text + away(data.unavailable) };
}

/** `retry` and `discard`, for failed rows and for failed jobs. */
export function createSteps<T extends { service: string }>(
  command: string,
  noun: "Row" | "Job",
  describe: (one: T) => string,
  retried: string,
) {
  const read = (args: Arguments, verb: string): { id: string; service: string } => {
    const service = stringOption(args, "service");
    if (typeof args.id !== "string" || service === undefined)
      throw new UsageError(
        `${command} ${verb} needs the ${noun.toLowerCase()}'s id and --service, both as \`${command} failed\` shows them.`,
      );
    return { id: args.id, service };
  };
  const tell = (result: string) => (one: T) =>
    `${describe(one)} of ${one.service} ${result}.`;
  return {
    retry: async (ask: Ask, args: Arguments): Promise<Output> =>
      asked(ask(`retryFailed${noun}`, read(args, "retry")), tell(retried)),
    async discard(ask: Ask, args: Arguments): Promise<Output> {
      const params = { ...read(args, "discard"), reason: stringOption(args, "reason") };
      if (params.reason === undefined)
        throw new UsageError(`${command} discard needs --reason "why".`);
      return asked(ask(`discardFailed${noun}`, params), tell("was discarded"));
    },
  };
}

const describeRow = ({ eventType, id }: FailedRow): string => `${eventType} ${id}`;

export const failedRowVerbs = {
  failed,
  ...createSteps("outbox", "Row", describeRow, "will be sent again"),
};
