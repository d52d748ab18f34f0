/** Managers can temporarily stop members from writing. */

import { NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { StaffNotSilencedError, TimeOrderError } from "../../errors.ts";
import { publishSilence } from "../../events.ts";
import { isMember, rolesOf } from "../../people/people.ts";
import { directoryOf, silences } from "../../repository.ts";
import { viewSilence } from "../silence.ts";
import { type SilenceDoc, silenceId } from "../voice.ts";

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
    const people = await directoryOf(store.db, [userId]);
    const person = people.get(userId);
    if (!person || !isMember(person, buildingId)) throw new NotFoundError("The member");
    const roles = rolesOf(person, buildingId);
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
      const doc: SilenceDoc = { _id: silenceId(buildingId, userId), ...fields };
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
      await silences(tx).deleteOne({ _id: silenceId(buildingId, userId) });
      return {};
    });
  },
);

/** Sorted by the members' ids. Expired entries have been deleted. */
export const listSilences = implement(
  "community.listSilences",
  async ({ params, actor, store, now }) => {
    const { id: buildingId, ...request } = params;
    checkManager(actor, buildingId);
    const open = { buildingId, until: { $gt: now } };
    const page = await findPage(silences(store.db), open, request, (doc) => doc, {
      key: "userId",
    });
    const people = await directoryOf(
      store.db,
      page.items.map(({ userId }) => userId),
    );
    return { ...page, items: page.items.map(viewSilence(people)) };
  },
);
