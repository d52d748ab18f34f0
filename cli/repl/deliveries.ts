/**
 * The REPL commands `deliveries failed` and `deliveries retry`. They list and resend e-mails, text messages, push
 * notifications and webhooks that have failed permanently.
 */

import {
  type Arguments,
  type Ask,
  formatTable,
  formatTime,
  formatUnavailable,
  integerOption,
  type Output,
  omitUndefined,
  selectVerb,
  stringOption,
  toOutput,
  UsageError,
} from "#backbone/repl";
import type { FailedDelivery } from "#shared/operations/failed-deliveries";
import { replCommand } from "./command.ts";

interface FailedDeliveryPage {
  items: FailedDelivery[];
  nextCursor: string | null;
  unavailable: string[];
}

function listFailed(ask: Ask, args: Arguments): Promise<Output> {
  const params = omitUndefined({
    channel: stringOption(args, "channel"),
    limit: integerOption(args, "limit"),
    cursor: stringOption(args, "cursor"),
  });
  return toOutput<FailedDeliveryPage>(
    ask("ops.listFailedDeliveries", params),
    ({ items, nextCursor, unavailable }) =>
      formatTable(
        items,
        [
          { title: "id", value: ({ id }) => id, whole: true },
          { title: "channel", value: ({ channel }) => channel, whole: true },
          { title: "what", value: ({ what }) => what },
          { title: "cause", value: ({ cause }) => cause },
          { title: "failed", value: ({ failedAt }) => formatTime(failedAt) },
        ],
        "No delivery has failed for good.",
      ) +
      (nextCursor ? `\nMore: --cursor ${nextCursor}` : "") +
      formatUnavailable(unavailable),
  );
}

function retry(ask: Ask, args: Arguments): Promise<Output> {
  const channel = stringOption(args, "channel");
  if (typeof args.id !== "string" || channel === undefined)
    throw new UsageError(
      "deliveries retry needs the id and --channel, both as `deliveries failed` shows them.",
    );
  return toOutput<FailedDelivery>(
    ask("ops.retryFailedDelivery", { id: args.id, channel }),
    ({ id, what }) => `${what} ${id} will be sent again.`,
  );
}

const subcommands = { failed: listFailed, retry };

export const deliveries = replCommand({
  command: "deliveries <verb> [id]",
  description:
    "E-mails, text messages, pushes and webhooks that have failed for good. Verbs: failed, retry.",
  example: "deliveries failed --channel email",
  options: [
    { option: "--channel <channel>", description: "email, sms, push or webhook" },
    { option: "--limit <n>", description: "Maximum number" },
    { option: "--cursor <cursor>", description: "Cursor of the page" },
  ],
  words: (precedingWords) =>
    precedingWords.length === 0 ? Object.keys(subcommands) : [],
  run: async (ask, args) => selectVerb(subcommands, "deliveries", args)(ask, args),
});
