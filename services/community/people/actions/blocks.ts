/** Actions with which a user blocks or unblocks another user, and lists their blocks. */

import type { Db } from "mongodb";
import { NotFoundError, UUID } from "#backbone/basics";
import { canLookUpInAnyBuilding } from "#shared/access/rights";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { OwnSelfError } from "../../errors.ts";
import { buildBlockId, viewBlock } from "../../messages/conversations.ts";
import { blocks, loadPeopleById } from "../../repository.ts";
import { type PeopleById, toAccessProfile } from "../people.ts";

/**
 * Loads those of the given people whom the caller may look up, such as neighbours. The other people are left out, so
 * that blocking a stranger's id doesn't reveal the stranger's name.
 */
async function loadVisiblePeople(
  db: Db,
  actor: Actor,
  ids: readonly string[],
): Promise<PeopleById> {
  const people = await loadPeopleById(db, ids);
  return new Map(
    [...people].filter(([, person]) =>
      canLookUpInAnyBuilding(actor, toAccessProfile(person)),
    ),
  );
}

/** Blocks a user. The id is not checked for existence, so that the response doesn't reveal whether such a user exists. */
export const block = implement("community.block", async ({ params, actor, store }) => {
  const { userId: blockedId } = params;
  const { userId: blockerId } = actor;
  if (blockedId === blockerId) throw new OwnSelfError("/userId");
  const _id = buildBlockId(blockerId, blockedId);
  const people = await loadVisiblePeople(store.db, actor, [blockedId]);
  return store.inTransaction(async (tx) => {
    const fields = { blockerId, blockedId, createdAt: tx.now };
    const storedBlock = await blocks(tx).findOneAndUpdate(
      { _id },
      { $setOnInsert: fields },
      { upsert: true },
    );
    return viewBlock(storedBlock ?? { _id, ...fields }, people);
  });
});

export const unblock = implement(
  "community.unblock",
  async ({ params, actor, store }) => {
    await store.inTransaction(async (tx) => {
      await blocks(tx).deleteOne({ _id: buildBlockId(actor.userId, params.userId) });
    });
    return {};
  },
);

export const getBlock = implement(
  "community.getBlock",
  async ({ params, actor, store: { db } }) => {
    const storedBlock = await blocks(db).findOne({
      _id: buildBlockId(actor.userId, params.userId),
    });
    if (!storedBlock) throw new NotFoundError("The block");
    return viewBlock(
      storedBlock,
      await loadVisiblePeople(db, actor, [storedBlock.blockedId]),
    );
  },
);

/** Matches a block's id, `{blockerId}/{blockedId}`. It is used to validate the paging cursor. */
const BLOCK_ID_PATTERN = new RegExp(`^${UUID}/${UUID}$`);

export const listBlocks = implement(
  "community.listBlocks",
  async ({ params, actor, store: { db } }) => {
    const page = await findPage(
      blocks(db),
      { blockerId: actor.userId },
      params,
      (doc) => doc,
      { form: BLOCK_ID_PATTERN },
    );
    const people = await loadVisiblePeople(
      db,
      actor,
      page.items.map(({ blockedId }) => blockedId),
    );
    return { ...page, items: page.items.map((doc) => viewBlock(doc, people)) };
  },
);
