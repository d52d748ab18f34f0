/** Timers of posts for publishing, unpinning and expiry, stored as jobs. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import { newId } from "#backbone/basics";
import { publishExpired, publishMentions, publishPost } from "../events.ts";
import type { PostDoc } from "../model.ts";
import { posts } from "../repository.ts";
import { resolveMentions } from "../texts/mentions.ts";
import { dueOf, expire, isOver, publish, unpin } from "./notices.ts";

const KIND = "post";

/** Replaces the whole post, including absent fields. */
export async function savePost(
  tx: Tx<"community">,
  { _id, ...fields }: PostDoc,
): Promise<void> {
  const gone = {
    ...(fields.publishAt === undefined && { publishAt: "" as const }),
    ...(fields.pinnedUntil === undefined && { pinnedUntil: "" as const }),
  };
  const change = { $set: fields, ...(Object.keys(gone).length > 0 && { $unset: gone }) };
  await posts(tx).updateOne({ _id }, change);
}

/** Sets the timer for the post's current state, replacing the previous one. */
export async function setPostTimer(tx: Tx<"community">, post: PostDoc): Promise<void> {
  const job = { kind: KIND, key: post._id };
  const due = dueOf(post);
  if (due) await tx.reschedule({ ...job, data: { postId: post._id }, dueAt: due.at });
  else await tx.unschedule(job);
}

export const postJob: JobKind<"community", { postId: string }> = {
  kind: KIND,
  run: async (
    { data: { postId } },
    { store: { db }, call },
  ): Promise<Settle<"community">> => {
    const known = await posts(db).findOne({ _id: postId });
    // Mentioned people may have left since the post was written.
    const { authorId, mentions = [] } = known ?? {};
    const told =
      known?.publishAt && authorId
        ? await resolveMentions({ db, call }, known, authorId, mentions).catch(() => [])
        : [];
    return async (tx) => {
      const post = await posts(tx).findOne({ _id: postId });
      const due = post && dueOf(post);
      if (!due) return;
      if (due.at > tx.now) return setPostTimer(tx, post);
      // After an outage, a planned notice may be over before it was published. Then nobody is told of it.
      const step = due.step === "publish" && isOver(post, tx.now) ? "miss" : due.step;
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
        publishMentions(tx, after, after, after.authorId, told);
      }
      await setPostTimer(tx, after);
    };
  },
  ...untilDone,
};
