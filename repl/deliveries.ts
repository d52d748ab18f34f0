/** `deliveries failed | retry`: e-mails, text messages, pushes and webhooks that have failed for good. */

import {
  type Arguments,
  type Ask,
  asked,
  away,
  defined,
  integerOption,
  type Output,
  stringOption,
  table,
  UsageError,
  verbOf,
  when,
} from "#backbone/repl";
import type { FailedDelivery } from "#shared/operations/failed-deliveries";
import { replCommand } from "./command.ts";

interface Listed {
  items: FailedDelivery[];
  nextCursor: string | null;
  unavailable: string[];
}

function failed(ask: Ask, args: Arguments): Promise<Output> {
  const params = defined({
    channel: stringOption(args, "channel"),
    limit: integerOption(args, "limit"),
    cursor: stringOption(args, "cursor"),
  });
  return asked<Listed>(
    ask("ops.listFailedDeliveries", params),
    ({ items, nextCursor, unavailable }) =>
      table(
        items,
        [
          { title: "id", value: ({ id }) => id, whole: true },
          { title: "channel", value: ({ channel }) => channel, whole: true },
          { title: "what", value: ({ what }) => what },
          { title: "cause", value: ({ cause }) => cause },
          { title: "failed", value: ({ failedAt }) => when(failedAt) },
        ],
        "No delivery has failed for good.",
      ) +
      (nextCursor ? `\nMore: --cursor ${nextCursor}` : "") +
      away(unavailable),
  );
}

function retry(ask: Ask, args: Arguments): Promise<Output> {
  const channel = stringOption(args, "channel");
  if (typeof args.id !== "string" || channel === undefined)
    throw new UsageError(
      "deliveries retry needs the id and --channel, both as `deliveries failed` shows them.",
    );
  return asked<FailedDelivery>(
    ask("ops.retryFailedDelivery", { id: args.id, channel }),
    ({ id, what }) => `${what} ${id} will be sent again.`,
  );
}

const verbs = { failed, retry };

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
  words: (before) => (before.length === 0 ? Object.keys(verbs) : []),
  run: async (ask, args) => verbOf(verbs, "deliveries", args)(ask, args),
});
