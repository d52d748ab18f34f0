/** `outbox failed | retry | discard`: events that can't be published. */
import type { FailedRow } from "../../outbox/questions.ts";
import {
  type Arguments,
  type Ask,
  defined,
  integerOption,
  type Output,
  stringOption,
  UsageError,
} from "./command.ts";
import { away, table, when } from "./table.ts";

interface Listed {
  items: FailedRow[];
  unavailable: string[];
}

async function failed(ask: Ask, args: Arguments): Promise<Output> {
  const state = args.options.discarded === true ? "discarded" : undefined;
  const params = defined({
    service: stringOption(args, "service"),
    limit: integerOption(args, "limit"),
    state,
  });
  const data: Listed = await ask("listFailedRows", params);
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

async function retry(ask: Ask, args: Arguments): Promise<Output> {
  const data: FailedRow = await ask("retryFailedRow", rowOf(args, "retry"));
  return {
    data,
    text: `${data.eventType} ${data.id} of ${data.service} will be sent again.`,
  };
}

async function discard(ask: Ask, args: Arguments): Promise<Output> {
  const row = rowOf(args, "discard");
  const reason = stringOption(args, "reason");
  if (reason === undefined) throw new UsageError('outbox discard needs --reason "why".');
  const data: FailedRow = await ask("discardFailedRow", { ...row, reason });
  return { data, text: `${data.eventType} ${data.id} of ${data.service} was discarded.` };
}

function rowOf(args: Arguments, verb: string): { id: string; service: string } {
  const service = stringOption(args, "service");
  if (typeof args.id !== "string" || service === undefined)
    throw new UsageError(
      `outbox ${verb} needs the row's id and --service, both as \`outbox failed\` shows them.`,
    );
  return { id: args.id, service };
}

export const failedRowVerbs = { failed, retry, discard };
