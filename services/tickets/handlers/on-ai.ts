/**
 * Stores AI hints for staff, without changing the ticket's status or version. Results for outdated texts are ignored.
 */
import { type HandlersOf, onTogether, SLOW, type Tx } from "#backbone";
import type { TicketDoc } from "../model.ts";
import { TICKETS } from "../repository.ts";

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
  const updates = hints
    .filter(({ subject }) => subject.type === "ticket")
    .map(({ subject, revision, value }) => {
      const isNewer = {
        $or: [{ [known]: { $exists: false } }, { [known]: { $lte: revision } }],
      };
      const update = { $set: { [name]: value, [known]: revision } };
      return { updateOne: { filter: { _id: subject.id, ...isNewer }, update } };
    });
  if (updates.length > 0)
    await tx.collection<TicketDoc>(TICKETS).bulkWrite(updates as never);
}

export const onAi = {
  "ai.moderation_result": onTogether(
    (arrivals) =>
      keep(
        arrivals[0].tx,
        "flagged",
        arrivals.map(({ event: { payload } }) => ({
          ...payload,
          value: payload.flagged,
        })),
      ),
    SLOW,
  ),

  "ai.summary_ready": onTogether(
    (arrivals) =>
      keep(
        arrivals[0].tx,
        "summary",
        arrivals.map(({ event: { payload } }) => ({
          ...payload,
          value: payload.summary,
        })),
      ),
    SLOW,
  ),
} satisfies HandlersOf<"tickets">;
