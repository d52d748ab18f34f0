/** Names and addresses of residents and claimants, for people who decide about them. */
import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { type Actor, isManagerOf } from "#shared/actor";
import { placesOf } from "../buildings/places.ts";
import { type ResidencyDoc, viewResidency } from "../model.ts";

interface Asking {
  db: Db;
  call: Call;
  actor: Actor;
}

/** Maximum number of people per request to iam. */
const PORTION = 100;

/** Deleted accounts are omitted. */
export async function accountsOf(call: Call, userIds: readonly string[]) {
  const ids = [...new Set(userIds)];
  const portions = Array.from({ length: Math.ceil(ids.length / PORTION) }, (_, at) =>
    ids.slice(at * PORTION, (at + 1) * PORTION),
  );
  const answers = await Promise.all(
    portions.map((some) => call("iam.people", { userIds: some })),
  );
  return new Map(
    answers.flatMap(({ people }) => people.map(({ userId, ...one }) => [userId, one])),
  );
}

export async function withClaimants(
  { db, call, actor }: Asking,
  docs: readonly ResidencyDoc[],
) {
  const placeOf = await placesOf(db, docs);
  const decided = docs.filter(({ buildingId }) => isManagerOf(actor, buildingId));
  const known = await accountsOf(
    call,
    decided.map(({ userId }) => userId),
  );
  return docs.map((doc) => {
    const claimant = decided.includes(doc) ? known.get(doc.userId) : undefined;
    return { ...viewResidency(doc, placeOf(doc)), ...(claimant && { claimant }) };
  });
}
