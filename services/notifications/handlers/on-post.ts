import type { HandlersOf } from "#backbone";
import { excerpt } from "#backbone/basics";
import { audienceOf, claimantsOf, findBuilding } from "../directory/directory.ts";
import { emergencyJob } from "../letters/emergency.ts";
import { broadcast } from "../planning/broadcast.ts";
import { findPerson } from "../repository.ts";

/** Maximum length of a post in messages, in characters. The app shows the rest. */
const EXCERPT = 1_000;
const about = (postId: string) => ({ type: "post", id: postId }) as const;
const TEMPLATE_OF = {
  emergency: "emergency",
  announcement: "announcement",
  post: "post_created",
} as const;

export const onPost = {
  /** Notifies the whole audience except the author. */
  "post.created": async (event, tx) => {
    const { postId, buildingId, authorId, kind, audience, title, body } = event.payload;
    const { undoUntil, batchId, expiresAt } = event.payload;
    const isEmergency = kind === "emergency";
    const waiting = isEmergency ? await claimantsOf(tx, buildingId) : [];
    const everybody = new Set([
      ...(await audienceOf(tx, buildingId, audience, event.timestamp)),
      ...waiting,
    ]);
    const readers = [...everybody].filter((userId) => userId !== authorId);
    const known = await findBuilding(tx, buildingId);
    const building = known?.name ?? null;
    const variables = {
      building,
      title,
      text: excerpt(body, EXCERPT),
      ...(expiresAt && { expiresAt }),
    };
    await broadcast(tx, event, readers, {
      template: TEMPLATE_OF[kind],
      variables,
      namedId: authorId,
      subject: about(postId),
      buildingId,
      ...(undoUntil !== undefined && { notBefore: new Date(undoUntil) }),
      ...(batchId !== undefined && { batchId }),
    });
    if (!isEmergency) return;
    const manager = await findPerson(tx, known?.managerId ?? "");
    const locale = manager?.locale ?? "en";
    await tx.schedule(
      emergencyJob({ eventId: event.eventId, buildingId, variables, locale }),
    );
  },
} satisfies HandlersOf<"notifications">;
