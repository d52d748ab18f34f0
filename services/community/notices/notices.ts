/** Pure functions for scheduling, pinning, expiring and withdrawing posts. */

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

/**
 * Checks that the actor may write this kind of post. Announcements need a manager, and emergencies need a manager or
 * staff.
 * @throws ManagersOnlyError
 */
export function checkMayWriteKind(
  kind: PostKind,
  actor: Actor,
  buildingId: string,
): void {
  if (kind === "post" || isManagerOf(actor, buildingId)) return;
  if (kind === "emergency" && isStaffOf(actor, buildingId)) return;
  if (kind === "emergency")
    throw new ManagersOnlyError("raise emergencies", "managers and staff");
  throw new ManagersOnlyError("make announcements");
}

export interface ScheduleParams {
  publishAt?: string;
  expiresAt?: string;
  pinnedUntil?: string;
}

/**
 * Parses the optional times of a new post. `publishAt` must be in the future, and the other two times must be after the
 * publication.
 * @throws TimeOrderError
 */
export function parseSchedule(
  { publishAt, expiresAt, pinnedUntil }: ScheduleParams,
  now: Date,
) {
  const [publishTime, expiryTime, unpinTime] = [publishAt, expiresAt, pinnedUntil].map(
    (time) => time && new Date(time),
  );
  if (publishTime && publishTime <= now) throw new TimeOrderError("publishAt", "now");
  const visibleFrom = publishTime || now;
  if (expiryTime && expiryTime <= visibleFrom)
    throw new TimeOrderError("expiresAt", publishTime ? "publishAt" : "now");
  if (unpinTime && unpinTime <= visibleFrom)
    throw new TimeOrderError("pinnedUntil", publishTime ? "publishAt" : "now");
  return {
    ...(publishTime && { publishAt: publishTime }),
    ...(expiryTime && { expiresAt: expiryTime }),
    ...(unpinTime && { pinnedUntil: unpinTime }),
  };
}

/**
 * The prefix of a pinned post's sort key. "p" sorts after every hex digit, so pinned posts come first in descending
 * order.
 */
const PINNED_PREFIX = "pinned-";
/**
 * Builds the key by which the feed sorts a post. It is stored in the post's field `place`. In descending order, pinned
 * posts come first, then the newest posts.
 */
export const buildSortKey = (id: string, isPinned: boolean): string =>
  isPinned ? PINNED_PREFIX + id : id;
export const SORT_KEY_PATTERN = new RegExp(`^(?:${PINNED_PREFIX})?${UUID}$`);

const nextVersion = (post: PostDoc, now: Date) => revise(post, now);

/**
 * Returns a copy of the post that is pinned to the top of the feed. The pin changes the post's sort key, `place`.
 * @param until when the pin ends, or null to keep the post pinned until a manager unpins it
 * @throws PostExpiredError, NotPublishedError
 */
export function pin(post: PostDoc, until: Date | null, now: Date): PostDoc {
  if (post.expired) throw new PostExpiredError();
  if (post.publishAt) throw new NotPublishedError();
  return {
    ...nextVersion(post, now),
    pinnedUntil: until,
    place: buildSortKey(post.place.replace(PINNED_PREFIX, ""), true),
  };
}

export function unpin(post: PostDoc, now: Date): PostDoc {
  const { pinnedUntil, ...rest } = nextVersion(post, now);
  return { ...rest, place: buildSortKey(post.place.replace(PINNED_PREFIX, ""), false) };
}

/**
 * Returns a copy of a scheduled post that is visible and has `now` as its time of publication.
 * @param id a newly generated id for the sort key, `place`. Ids sort by time, so the post appears in the feed as the
 * newest post.
 */
export function publish(post: PostDoc, id: string, now: Date): PostDoc {
  const { publishAt, ...rest } = nextVersion(post, now);
  return {
    ...rest,
    status: "visible",
    publishedAt: now,
    place: buildSortKey(id, post.pinnedUntil !== undefined),
  };
}

export const expire = (post: PostDoc, now: Date): PostDoc => ({
  ...unpin(post, now),
  expired: true,
});

export const isPastExpiry = ({ expiresAt }: PostDoc, now: Date): boolean =>
  expiresAt !== undefined && expiresAt <= now;

/**
 * Returns the next change that the post's timer must make (publish, unpin or expire) and its time, or undefined if
 * there is none.
 */
export function computeNextChange({
  status,
  publishAt,
  expiresAt,
  expired,
  pinnedUntil,
}: PostDoc) {
  if (status === "removed" || expired) return undefined;
  if (publishAt) return { step: "publish" as const, at: publishAt };
  const unpinAt = pinnedUntil && (!expiresAt || pinnedUntil < expiresAt) && pinnedUntil;
  if (unpinAt) return { step: "unpin" as const, at: unpinAt };
  return expiresAt && { step: "expire" as const, at: expiresAt };
}

/** For how long the author can withdraw a new announcement. Its e-mails and push messages are delayed by this time. */
const UNDO_WINDOW_MS = 15_000;

/**
 * Returns the time until which the author can withdraw a published announcement. Returns null for other kinds of posts,
 * and for a post that is still scheduled.
 */
export const computeUndoDeadline = ({
  kind,
  publishAt,
  publishedAt,
}: PostDoc): Date | null =>
  kind === "announcement" && !publishAt ? later(publishedAt, UNDO_WINDOW_MS) : null;

/**
 * Checks that the actor may withdraw the post. The author can withdraw a scheduled post until it is published, and an
 * announcement for 15 seconds after its publication.
 * @throws NotAuthorError, UndoTooLateError
 */
export function checkUndo(post: PostDoc, actor: Actor, now: Date): void {
  if (post.authorId !== actor.userId) throw new NotAuthorError("withdraw this");
  const deadline = computeUndoDeadline(post);
  if (!post.publishAt && (!deadline || now >= deadline)) throw new UndoTooLateError();
}
