/**
 * Stores AI hints for staff, without changing the ticket's status or version. Results for outdated texts are ignored.
 */
import type { HandlersOf, Tx } from "#backbone";
import { LONG_LINGER } from "#shared/flow/lingering";
import type { TicketDoc } from "../model.ts";
import { tickets } from "../repository.ts";

interface Hint<H extends "flagged" | "summary"> {
  subject: { type: string; id: string };
  revision: number;
  value: TicketDoc[H];
}

async function keep<H extends "flagged" | "summary">(
  tx: Tx<"tickets">,
  name: H,
  hints: Hint<H>[],
): Promise<void> {
  const known = `hintRevisions.${name}`;
  const { later } = tickets(tx);
  for (const { subject, revision, value } of hints) {
    if (subject.type !== "ticket") continue;
    const isNewer: object = {
      $or: [{ [known]: { $exists: false } }, { [known]: { $lte: revision } }],
    };
    const $set: object = { [name]: value, [known]: revision };
    later.updateOne({ _id: subject.id, ...isNewer }, { $set });
  }
}

export const onAi = {
  "ai.moderation_result": {
    ...LONG_LINGER,
    handleAll: (arrivals) =>
      keep(
        arrivals[0].tx,
        "flagged",
        arrivals.map(({ event: { payload } }) => ({
          ...payload,
          value: payload.flagged,
        })),
      ),
  },

  "ai.summary_ready": {
    ...LONG_LINGER,
    handleAll: (arrivals) =>
      keep(
        arrivals[0].tx,
        "summary",
        arrivals.map(({ event: { payload } }) => ({
          ...payload,
          value: payload.summary,
        })),
      ),
  },
} satisfies HandlersOf<"tickets">;
