import { implement } from "#shared/domain/implement";
import { attachFiles } from "../../files/files.ts";
import { directoryOf } from "../../repository.ts";
import { placeOf } from "../../texts/place.ts";
import { viewPost } from "../../views.ts";
import { inVoice } from "../../writing-limits/speak.ts";
import { draftPost, writePost } from "../write-post.ts";

export const createPost = implement("community.createPost", async (context) => {
  const { params, actor, store, deps } = context;
  const { buildingId, fileIds: ids, ...asked } = params;
  const { userId: ownerId } = actor;
  const draft = await draftPost(context, asked, placeOf(actor, buildingId));
  const people = await directoryOf(store.db, [ownerId]);
  return inVoice(actor, () =>
    store.inTransaction(async (tx) => {
      const post = await writePost(tx, { actor, ...deps }, draft, (subject) =>
        attachFiles(tx, { ids, ownerId }, subject),
      );
      return viewPost(post, people);
    }),
  );
});
