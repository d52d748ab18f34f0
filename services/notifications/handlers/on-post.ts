import type { HandlersOf } from "#backbone";
import { excerpt } from "#backbone/basics";
import {
  findAudience,
  findBuilding,
  findUnverifiedResidents,
} from "../directory/directory.ts";
import { buildEmergencyJob } from "../letters/emergency.ts";
import { broadcast } from "../planning/broadcast.ts";
import { findPerson } from "../repository.ts";

/** The maximum number of characters of a post that a notification quotes. The app shows the whole post. */
const MAX_EXCERPT_LENGTH = 1_000;
const toSubject = (postId: string) => ({ type: "post", id: postId }) as const;
const TEMPLATE_BY_KIND = {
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
    const unverifiedResidentIds = isEmergency
      ? await findUnverifiedResidents(tx, buildingId)
      : [];
    const audienceIds = new Set([
      ...(await findAudience(tx, buildingId, audience, event.timestamp)),
      ...unverifiedResidentIds,
    ]);
    const readers = [...audienceIds].filter((userId) => userId !== authorId);
    const buildingDoc = await findBuilding(tx, buildingId);
    const building = buildingDoc?.name ?? null;
    const variables = {
      building,
      title,
      text: excerpt(body, MAX_EXCERPT_LENGTH),
      ...(expiresAt && { expiresAt }),
    };
    await broadcast(tx, event, readers, {
      template: TEMPLATE_BY_KIND[kind],
      variables,
      namedId: authorId,
      subject: toSubject(postId),
      buildingId,
      ...(undoUntil !== undefined && { notBefore: new Date(undoUntil) }),
      ...(batchId !== undefined && { batchId }),
    });
    if (!isEmergency) return;
    const manager = await findPerson(tx, buildingDoc?.managerId ?? "");
    const locale = manager?.locale ?? "en";
    await tx.schedule(
      buildEmergencyJob({ eventId: event.eventId, buildingId, variables, locale }),
    );
  },
} satisfies HandlersOf<"notifications">;
