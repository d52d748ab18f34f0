import { implement } from "#shared/domain/implement";
import { checkNotRetired } from "#shared/domain/retired-building";
import { attachFiles } from "../../files/files.ts";
import { loadPeopleById } from "../../repository.ts";
import { resolveBuildingId } from "../../texts/resolve-building.ts";
import { viewPost } from "../../views.ts";
import { runSeriallyPerAuthor } from "../../writing-limits/enforce-limits.ts";
import { draftPost, writePost } from "../write-post.ts";

export const createPost = implement("community.createPost", async (context) => {
  const { params, actor, store, deps } = context;
  const { buildingId: namedId, fileIds: ids, ...postParams } = params;
  const { userId: ownerId } = actor;
  const buildingId = resolveBuildingId(actor, namedId);
  if (!namedId) await checkNotRetired(context, buildingId);
  const draft = await draftPost(context, postParams, buildingId);
  const people = await loadPeopleById(store.db, [ownerId]);
  return runSeriallyPerAuthor(actor, () =>
    store.inTransaction(async (tx) => {
      const post = await writePost(tx, { actor, ...deps }, draft, (subject) =>
        attachFiles(tx, { ids, ownerId }, subject),
      );
      return viewPost(post, people);
    }),
  );
});
