import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { comments, posts } from "../../repository.ts";

/** Only the latest comments, which tell how the matter stands. */
const MAX_COMMENTS = 200;
const VISIBLE = { status: "visible" as const };

/** Excludes hidden and removed texts from summaries. */
export const thread = implement(
  "community.thread",
  async ({ params: { id }, store: { db } }) => {
    const post = await posts(db).findOne({ _id: id, ...VISIBLE });
    if (!post) throw new NotFoundError("The post");
    const said = await comments(db)
      .find({ postId: id, ...VISIBLE })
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
      comments: said.toReversed().map(({ _id, authorId, body }) => ({
        id: _id,
        authorId,
        text: body,
      })),
    };
  },
);
