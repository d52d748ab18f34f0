/** Adds each user's name and contact details to residencies, for the managers who decide about those residencies. */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { type Actor, isManagerOf } from "#shared/actor";
import { loadPlaceNames } from "../buildings/place-names.ts";
import { type ResidencyDoc, viewResidency } from "../model.ts";
import { findMoveOuts } from "./former-claimants.ts";

interface RequestContext {
  db: Db;
  call: Call;
  actor: Actor;
  now: Date;
}

/** The maximum number of user ids in one call to the iam service. */
const BATCH_SIZE = 100;

/**
 * Fetches the users' names, verified e-mail addresses and phone numbers from the iam service, keyed by user id. Deleted
 * accounts are omitted.
 */
export async function loadAccounts(call: Call, userIds: readonly string[]) {
  const ids = [...new Set(userIds)];
  const batches = Array.from({ length: Math.ceil(ids.length / BATCH_SIZE) }, (_, index) =>
    ids.slice(index * BATCH_SIZE, (index + 1) * BATCH_SIZE),
  );
  const responses = await Promise.all(
    batches.map((batch) => call("iam.people", { userIds: batch })),
  );
  return new Map(
    responses.flatMap(({ people }) =>
      people.map(({ userId, ...account }) => [userId, account]),
    ),
  );
}

export async function viewWithUserDetails(
  { db, call, actor, now }: RequestContext,
  docs: readonly ResidencyDoc[],
) {
  const getPlaceNames = await loadPlaceNames(db, docs);
  const managedDocs = docs.filter(({ buildingId }) => isManagerOf(actor, buildingId));
  const accounts = await loadAccounts(
    call,
    managedDocs.map(({ userId }) => userId),
  );
  const requests = managedDocs.filter(({ status }) => status === "pending");
  const moveOuts = await findMoveOuts(
    db,
    requests,
    (ids) => loadAccounts(call, ids),
    now,
  );
  return docs.map((doc) => {
    const movedOut = moveOuts.get(doc._id);
    const claimant = managedDocs.includes(doc) ? accounts.get(doc.userId) : undefined;
    return {
      ...viewResidency(doc, getPlaceNames(doc)),
      ...(claimant && { claimant }),
      ...(movedOut && { movedOut }),
    };
  });
}
