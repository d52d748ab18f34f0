/**
 * Stores the AI's moderation flag and summary on a ticket, without changing its status or version. A result is ignored
 * if the ticket already has one for a newer revision of its text.
 */
import type { HandlersOf, Tx } from "#backbone";
import { LONG_LINGER } from "#shared/flow/lingering";
import type { TicketDoc } from "../model.ts";
import { tickets } from "../repository.ts";

interface AiResult<H extends "flagged" | "summary"> {
  subject: { type: string; id: string };
  revision: number;
  value: TicketDoc[H];
}

async function storeAiResults<H extends "flagged" | "summary">(
  tx: Tx<"tickets">,
  name: H,
  results: AiResult<H>[],
): Promise<void> {
  const revisionField = `hintRevisions.${name}`;
  const { later } = tickets(tx);
  for (const { subject, revision, value } of results) {
    if (subject.type !== "ticket") continue;
    const notOutdatedFilter: object = {
      $or: [
        { [revisionField]: { $exists: false } },
        { [revisionField]: { $lte: revision } },
      ],
    };
    const $set: object = { [name]: value, [revisionField]: revision };
    later.updateOne({ _id: subject.id, ...notOutdatedFilter }, { $set });
  }
}

export const onAi = {
  "ai.moderation_result": {
    ...LONG_LINGER,
    handleAll: (deliveries) =>
      storeAiResults(
        deliveries[0].tx,
        "flagged",
        deliveries.map(({ event: { payload } }) => ({
          ...payload,
          value: payload.flagged,
        })),
      ),
  },

  "ai.summary_ready": {
    ...LONG_LINGER,
    handleAll: (deliveries) =>
      storeAiResults(
        deliveries[0].tx,
        "summary",
        deliveries.map(({ event: { payload } }) => ({
          ...payload,
          value: payload.summary,
        })),
      ),
  },
} satisfies HandlersOf<"tickets">;
