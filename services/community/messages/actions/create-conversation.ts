import type { Db } from "mongodb";
import { newId } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { canLookUp } from "#shared/access/rights";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { checkNotRetired } from "#shared/domain/retired-building";
import { MessageBlockedError, OwnSelfError, PersonUnknownError } from "../../errors.ts";
import { toAccessProfile } from "../../people/people.ts";
import { conversations, findBlockedIds, loadPeopleById } from "../../repository.ts";
import { resolveBuildingId } from "../../texts/resolve-building.ts";
import { newConversation, viewConversation } from "../conversations.ts";

export const createConversation = implement(
  "community.createConversation",
  async (context) => {
    const { params, actor, store, now } = context;
    const { participantIds, title } = params;
    const { userId } = actor;
    const buildingId = resolveBuildingId(actor, params.buildingId, "visit");
    if (!params.buildingId) await checkNotRetired(context, buildingId);
    const people = await checkParticipants(store.db, actor, participantIds, buildingId);
    const conversation = newConversation(
      newId(),
      buildingId,
      [userId, ...participantIds],
      title,
      now,
    );
    const findOrCreate = () =>
      store.inTransaction(async (tx) => {
        const { pair } = conversation;
        const existingConversation =
          pair === undefined ? null : await conversations(tx).findOne({ pair });
        if (!existingConversation) await conversations(tx).insertOne(conversation);
        return viewConversation(existingConversation ?? conversation, people, userId);
      });
    // A duplicate key means that the other person has just started the same conversation. The second attempt finds and
    // returns that conversation.
    return findOrCreate().catch((error: unknown) =>
      isDuplicateKey(error) ? findOrCreate() : Promise.reject(error),
    );
  },
);

/**
 * Checks that the caller may start a conversation with the given users in the building.
 * @returns the records of all participants, including the caller
 * @throws OwnSelfError, PersonUnknownError, MessageBlockedError
 */
async function checkParticipants(
  db: Db,
  actor: Actor,
  otherIds: readonly string[],
  buildingId: string,
) {
  const { userId } = actor;
  const selfIndex = otherIds.indexOf(userId);
  if (selfIndex >= 0) throw new OwnSelfError(`/participantIds/${selfIndex}`);
  const [people, blockedIds] = await Promise.all([
    loadPeopleById(db, [userId, ...otherIds]),
    findBlockedIds(db, userId, otherIds),
  ]);
  const unknownIndex = otherIds.findIndex((otherId) => {
    const person = people.get(otherId);
    return !person || !canLookUp(actor, toAccessProfile(person), buildingId);
  });
  if (unknownIndex >= 0) throw new PersonUnknownError(unknownIndex);
  if (blockedIds.size > 0) throw new MessageBlockedError();
  return people;
}
