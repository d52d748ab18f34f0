/**
 * Actions with which managers silence a member, which stops the member from writing in the building for a limited time.
 */

import { NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { StaffNotSilencedError, TimeOrderError } from "../../errors.ts";
import { publishSilence } from "../../events.ts";
import { isMember, listRoles } from "../../people/people.ts";
import { loadPeopleById, silences } from "../../repository.ts";
import { buildSilenceId, type SilenceDoc } from "../limit-rules.ts";
import { viewSilence } from "../silence.ts";

const checkManager = (actor: Actor, buildingId: string): void => {
  if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
};

export const silence = implement(
  "community.silence",
  async ({ params, actor, store, now }) => {
    const { id: buildingId, userId, reason } = params;
    checkManager(actor, buildingId);
    const until = new Date(params.until);
    if (until <= now) throw new TimeOrderError("until", "now");
    const people = await loadPeopleById(store.db, [userId]);
    const person = people.get(userId);
    if (!person || !isMember(person, buildingId)) throw new NotFoundError("The member");
    const roles = listRoles(person, buildingId);
    if (roles.some((role) => role !== "resident" && role !== "provider"))
      throw new StaffNotSilencedError();
    return store.inTransaction(async (tx) => {
      const fields = {
        buildingId,
        userId,
        until,
        reason,
        byId: actor.userId,
        createdAt: tx.now,
      };
      const doc: SilenceDoc = { _id: buildSilenceId(buildingId, userId), ...fields };
      await silences(tx).updateOne({ _id: doc._id }, { $set: fields }, { upsert: true });
      publishSilence(tx, doc);
      return viewSilence(people)(doc);
    });
  },
);

export const endSilence = implement(
  "community.endSilence",
  ({ params, actor, store }) => {
    const { id: buildingId, userId } = params;
    checkManager(actor, buildingId);
    return store.inTransaction(async (tx) => {
      await silences(tx).deleteOne({ _id: buildSilenceId(buildingId, userId) });
      return {};
    });
  },
);

/**
 * Lists the building's silences (temporary bans on writing) that have not ended yet, sorted by the id of the silenced
 * member.
 */
export const listSilences = implement(
  "community.listSilences",
  async ({ params, actor, store, now }) => {
    const { id: buildingId, ...request } = params;
    checkManager(actor, buildingId);
    const activeFilter = { buildingId, until: { $gt: now } };
    const page = await findPage(silences(store.db), activeFilter, request, (doc) => doc, {
      key: "userId",
    });
    const people = await loadPeopleById(
      store.db,
      page.items.map(({ userId }) => userId),
    );
    return { ...page, items: page.items.map(viewSilence(people)) };
  },
);
