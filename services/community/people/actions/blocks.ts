/** Blocking people. */

import type { Db } from "mongodb";
import { NotFoundError, UUID } from "#backbone/basics";
import { canFindAnywhere } from "#shared/access/rights";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { OwnSelfError } from "../../errors.ts";
import { blockId, viewBlock } from "../../messages/conversations.ts";
import { blocks, directoryOf } from "../../repository.ts";
import { type Directory, toFacts } from "../people.ts";

/** Only names of neighbours. Blocking somebody else must not reveal their name. */
async function sharedNames(
  db: Db,
  actor: Actor,
  ids: readonly string[],
): Promise<Directory> {
  const known = await directoryOf(db, ids);
  return new Map(
    [...known].filter(([, person]) => canFindAnywhere(actor, toFacts(person))),
  );
}

/** Any id can be blocked, so that the response reveals nothing about the person. */
export const block = implement("community.block", async ({ params, actor, store }) => {
  const { userId: blockedId } = params;
  const { userId: blockerId } = actor;
  if (blockedId === blockerId) throw new OwnSelfError("/userId");
  const _id = blockId(blockerId, blockedId);
  const people = await sharedNames(store.db, actor, [blockedId]);
  return store.inTransaction(async (tx) => {
    const fields = { blockerId, blockedId, createdAt: tx.now };
    const found = await blocks(tx).findOneAndUpdate(
      { _id },
      { $setOnInsert: fields },
      { upsert: true },
    );
    return viewBlock(found ?? { _id, ...fields }, people);
  });
});

export const unblock = implement(
  "community.unblock",
  async ({ params, actor, store }) => {
    await store.inTransaction(async (tx) => {
      await blocks(tx).deleteOne({ _id: blockId(actor.userId, params.userId) });
    });
    return {};
  },
);

export const getBlock = implement(
  "community.getBlock",
  async ({ params, actor, store: { db } }) => {
    const found = await blocks(db).findOne({ _id: blockId(actor.userId, params.userId) });
    if (!found) throw new NotFoundError("The block");
    return viewBlock(found, await sharedNames(db, actor, [found.blockedId]));
  },
);

/** The format created by `blockId`. */
const PAIR = new RegExp(`^${UUID}/${UUID}$`);

export const listBlocks = implement(
  "community.listBlocks",
  async ({ params, actor, store: { db } }) => {
    const page = await findPage(
      blocks(db),
      { blockerId: actor.userId },
      params,
      (one) => one,
      { form: PAIR },
    );
    const people = await sharedNames(
      db,
      actor,
      page.items.map(({ blockedId }) => blockedId),
    );
    return { ...page, items: page.items.map((one) => viewBlock(one, people)) };
  },
);
