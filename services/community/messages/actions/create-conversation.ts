import type { Db } from "mongodb";
import { newId } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { canFind } from "#shared/access/rights";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { MessageBlockedError, OwnSelfError, PersonUnknownError } from "../../errors.ts";
import { toFacts } from "../../people/people.ts";
import { blockedAmong, conversations, directoryOf } from "../../repository.ts";
import { placeOf } from "../../texts/place.ts";
import { newConversation, viewConversation } from "../conversations.ts";

export const createConversation = implement(
  "community.createConversation",
  async (context) => {
    const { params, actor, store, now } = context;
    const { participantIds, title } = params;
    const { userId } = actor;
    const buildingId = placeOf(actor, params.buildingId, "visit");
    const people = await checkParticipants(store.db, actor, participantIds, buildingId);
    const fresh = newConversation(
      newId(),
      buildingId,
      [userId, ...participantIds],
      title,
      now,
    );
    const work = () =>
      store.inTransaction(async (tx) => {
        const { pair } = fresh;
        const old = pair === undefined ? null : await conversations(tx).findOne({ pair });
        if (!old) await conversations(tx).insertOne(fresh);
        return viewConversation(old ?? fresh, people, userId);
      });
    // If the other person has started the same conversation at this moment, it is found now.
    return work().catch((error: unknown) =>
      isDuplicateKey(error) ? work() : Promise.reject(error),
    );
  },
);

/** @returns the participants including the caller @throws OwnSelfError, PersonUnknownError, MessageBlockedError */
async function checkParticipants(
  db: Db,
  actor: Actor,
  others: readonly string[],
  buildingId: string,
) {
  const { userId } = actor;
  const self = others.indexOf(userId);
  if (self >= 0) throw new OwnSelfError(`/participantIds/${self}`);
  const [people, blocked] = await Promise.all([
    directoryOf(db, [userId, ...others]),
    blockedAmong(db, userId, others),
  ]);
  const stranger = others.findIndex((other) => {
    const person = people.get(other);
    return !person || !canFind(actor, toFacts(person), buildingId);
  });
  if (stranger >= 0) throw new PersonUnknownError(stranger);
  if (blocked.size > 0) throw new MessageBlockedError();
  return people;
}
