import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { comments, posts } from "../../repository.ts";

/**
 * The maximum number of comments that `thread` returns. The newest are chosen, because they show the current state of
 * the discussion.
 */
const MAX_COMMENTS = 200;
const ONLY_VISIBLE = { status: "visible" as const };

/**
 * Returns a post with its comments, as input for an AI summary. Hidden and removed texts are left out, so that the
 * summary can't reveal them.
 */
export const thread = implement(
  "community.thread",
  async ({ params: { id }, store: { db } }) => {
    const post = await posts(db).findOne({ _id: id, ...ONLY_VISIBLE });
    if (!post) throw new NotFoundError("The post");
    const latestComments = await comments(db)
      .find({ postId: id, ...ONLY_VISIBLE })
      .sort({ _id: -1 })
      .limit(MAX_COMMENTS)
      .toArray();
    const { revision, buildingId, authorId, title, body: text } = post;
    return {
      revision,
      buildingId,
      authorId,
      title,
      text,
      comments: latestComments.toReversed().map(({ _id, authorId, body }) => ({
        id: _id,
        authorId,
        text: body,
      })),
    };
  },
);
