/** Rules for scheduling, pinning, expiring and withdrawing posts. */

import { later, UUID } from "#backbone/basics";
import { type Actor, isManagerOf, isStaffOf } from "#shared/actor";
import { revise } from "#shared/revise";
import {
  ManagersOnlyError,
  NotAuthorError,
  NotPublishedError,
  PostExpiredError,
  TimeOrderError,
  UndoTooLateError,
} from "../errors.ts";
import type { PostDoc, PostKind } from "../texts/content.ts";

/** Announcements are for managers, emergencies also for staff. @throws ManagersOnlyError */
export function checkKind(kind: PostKind, actor: Actor, buildingId: string): void {
  if (kind === "post" || isManagerOf(actor, buildingId)) return;
  if (kind === "emergency" && isStaffOf(actor, buildingId)) return;
  if (kind === "emergency")
    throw new ManagersOnlyError("raise emergencies", "managers and staff");
  throw new ManagersOnlyError("make announcements");
}

export interface Times {
  publishAt?: string;
  expiresAt?: string;
  pinnedUntil?: string;
}

/** @throws TimeOrderError */
export function timesOf({ publishAt, expiresAt, pinnedUntil }: Times, now: Date) {
  const [publish, expires, pinned] = [publishAt, expiresAt, pinnedUntil].map(
    (time) => time && new Date(time),
  );
  if (publish && publish <= now) throw new TimeOrderError("publishAt", "now");
  const from = publish || now;
  if (expires && expires <= from)
    throw new TimeOrderError("expiresAt", publish ? "publishAt" : "now");
  if (pinned && pinned <= from)
    throw new TimeOrderError("pinnedUntil", publish ? "publishAt" : "now");
  return {
    ...(publish && { publishAt: publish }),
    ...(expires && { expiresAt: expires }),
    ...(pinned && { pinnedUntil: pinned }),
  };
}

/** Sorts above all ids, because letters come after digits. */
const PINNED = "pinned-";
/** Sort key of the feed: pinned posts first, then the newest. */
export const placeOfPost = (id: string, isPinned: boolean): string =>
  isPinned ? PINNED + id : id;
export const PLACE = new RegExp(`^(?:${PINNED})?${UUID}$`);

const next = (post: PostDoc, now: Date) => revise(post, now);

/** @param until null: until it is unpinned @throws PostExpiredError, NotPublishedError */
export function pin(post: PostDoc, until: Date | null, now: Date): PostDoc {
  if (post.expired) throw new PostExpiredError();
  if (post.publishAt) throw new NotPublishedError();
  return {
    ...next(post, now),
    pinnedUntil: until,
    place: placeOfPost(post.place.replace(PINNED, ""), true),
  };
}

export function unpin(post: PostDoc, now: Date): PostDoc {
  const { pinnedUntil, ...rest } = next(post, now);
  return { ...rest, place: placeOfPost(post.place.replace(PINNED, ""), false) };
}

/** Publishes a scheduled post as a new one. @param id created now */
export function publish(post: PostDoc, id: string, now: Date): PostDoc {
  const { publishAt, ...rest } = next(post, now);
  return {
    ...rest,
    status: "visible",
    publishedAt: now,
    place: placeOfPost(id, post.pinnedUntil !== undefined),
  };
}

export const expire = (post: PostDoc, now: Date): PostDoc => ({
  ...unpin(post, now),
  expired: true,
});

export const isOver = ({ expiresAt }: PostDoc, now: Date): boolean =>
  expiresAt !== undefined && expiresAt <= now;

/** The next automatic change. undefined: there is none. */
export function dueOf({ status, publishAt, expiresAt, expired, pinnedUntil }: PostDoc) {
  if (status === "removed" || expired) return undefined;
  if (publishAt) return { step: "publish" as const, at: publishAt };
  const pinEnds = pinnedUntil && (!expiresAt || pinnedUntil < expiresAt) && pinnedUntil;
  if (pinEnds) return { step: "unpin" as const, at: pinEnds };
  return expiresAt && { step: "expire" as const, at: expiresAt };
}

/** E-mails and push messages of an announcement are delayed so that its author can withdraw it. */
const UNDO_MS = 15_000;

/** End of that time. null: the post is not delayed. */
export const undoUntil = ({ kind, publishAt, publishedAt }: PostDoc): Date | null =>
  kind === "announcement" && !publishAt ? later(publishedAt, UNDO_MS) : null;

/** @throws NotAuthorError, UndoTooLateError */
export function checkUndo(post: PostDoc, actor: Actor, now: Date): void {
  if (post.authorId !== actor.userId) throw new NotAuthorError("withdraw this");
  const until = undoUntil(post);
  if (!post.publishAt && (!until || now >= until)) throw new UndoTooLateError();
}
