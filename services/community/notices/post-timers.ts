/** The timer of a post: a background job that publishes, unpins or expires the post at the scheduled time. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { newId } from "#backbone/basics";
import { publishExpired, publishMentions, publishPost } from "../events.ts";
import type { PostDoc } from "../model.ts";
import { posts } from "../repository.ts";
import { resolveMentions } from "../texts/mentions.ts";
import { computeNextChange, expire, isPastExpiry, publish, unpin } from "./notices.ts";

const POST_TIMER_JOB = "post";

/**
 * Saves a post. If the given post has no `publishAt` or no `pinnedUntil`, that field is also removed from the stored
 * document.
 */
export async function savePost(
  tx: Tx<"community">,
  { _id, ...fields }: PostDoc,
): Promise<void> {
  const fieldsToUnset = {
    ...(fields.publishAt === undefined && { publishAt: "" as const }),
    ...(fields.pinnedUntil === undefined && { pinnedUntil: "" as const }),
  };
  const change = {
    $set: fields,
    ...(Object.keys(fieldsToUnset).length > 0 && { $unset: fieldsToUnset }),
  };
  await posts(tx).updateOne({ _id }, change);
}

/**
 * Schedules the job for the post's next automatic change, replacing any earlier job. Cancels the job if no change is
 * left.
 */
export async function setPostTimer(tx: Tx<"community">, post: PostDoc): Promise<void> {
  const job = { kind: POST_TIMER_JOB, key: post._id };
  const nextChange = computeNextChange(post);
  if (nextChange)
    await tx.reschedule({ ...job, data: { postId: post._id }, dueAt: nextChange.at });
  else await tx.unschedule(job);
}

export const postTimerJob: JobKind<"community", { postId: string }> = {
  kind: POST_TIMER_JOB,
  run: async (
    { data: { postId } },
    { store: { db }, call },
  ): Promise<Settle<"community">> => {
    const storedPost = await posts(db).findOne({ _id: postId });
    // The mentions are checked again, because a mentioned person may have left since the post was written.
    const { authorId, mentions = [] } = storedPost ?? {};
    const notifyIds =
      storedPost?.publishAt && authorId
        ? await resolveMentions({ db, call }, storedPost, authorId, mentions).catch(
            () => [],
          )
        : [];
    return async (tx) => {
      const post = await posts(tx).findOne({ _id: postId });
      const nextChange = post && computeNextChange(post);
      if (!nextChange) return;
      if (nextChange.at > tx.now) return setPostTimer(tx, post);
      // After an outage, a scheduled post's expiry may have passed before the post was published. The step "miss" then
      // expires the post at once, without notifying anybody.
      const step =
        nextChange.step === "publish" && isPastExpiry(post, tx.now)
          ? "miss"
          : nextChange.step;
      const after = {
        miss: () => expire(publish(post, newId(), tx.now), tx.now),
        publish: () => publish(post, newId(), tx.now),
        unpin: () => unpin(post, tx.now),
        expire: () => expire(post, tx.now),
      }[step]();
      await savePost(tx, after);
      if (after.expired) publishExpired(tx, after);
      if (step === "publish" && after.authorId !== null) {
        publishPost(tx, "created", after, after.authorId);
        publishMentions(tx, after, after, after.authorId, notifyIds);
      }
      await setPostTimer(tx, after);
    };
  },
  ...untilDone,
};
