/** Recognises the requests to join that come from somebody who has moved out of the same unit. */
import type { Db } from "mongodb";
import type { ResidencyDoc } from "../model.ts";
import { contacts, findBuilding, residencies } from "../repository.ts";
import {
  indexPeople,
  listPredecessors,
  toKnownPerson,
} from "../spreadsheets/list-known.ts";
import { loadFormerPeople } from "./former-people.ts";
import type { Account } from "./occupants.ts";
import { toLocalDay } from "./stay.ts";

interface MoveOut {
  lastDay: string;
  isCertain: boolean;
}

/**
 * Returns the move-outs by the requests' ids. The account or its verified address identifies a person. A name is only a
 * hint, because users choose their names, and so is an erased stay with the same relation.
 */
export async function findMoveOuts(
  db: Db,
  requests: readonly ResidencyDoc[],
  loadAccounts: (userIds: string[]) => Promise<ReadonlyMap<string, Account>>,
  now: Date,
): Promise<Map<string, MoveOut>> {
  const moveOuts = new Map<string, MoveOut>();
  for (const [buildingId, group] of Map.groupBy(requests, (doc) => doc.buildingId)) {
    const unitId = { $in: group.map((request) => request.unitId) };
    const [building, contactDocs, ended] = await Promise.all([
      findBuilding(db, buildingId),
      contacts(db).find({ unitId }).toArray(),
      residencies(db)
        .find({ unitId, status: { $in: ["ended", "revoked"] } })
        .toArray(),
    ]);
    const accounts = await loadAccounts([...group, ...ended].map(({ userId }) => userId));
    const place = { building, accounts };
    const today = toLocalDay(now, building.timeZone);
    const former = [
      ...(await loadFormerPeople(db, place, now, { unitId })),
      ...contactDocs.flatMap((contact) => [
        ...listPredecessors(contact),
        ...(contact.userId === null ? [toKnownPerson(contact.id, contact)] : []),
      ]),
    ].filter(({ to }) => to && to <= today);
    const userIds = new Map(ended.map(({ _id, userId }) => [_id, userId]));
    const find = indexPeople(former);
    for (const { _id, userId, unitId, relation } of group) {
      const { displayName: name = null, email = null } = accounts.get(userId) ?? {};
      const person = { name, email, relation };
      const ownDay = [
        ...former.filter(
          (known) => known.unitId === unitId && userIds.get(known.id) === userId,
        ),
        find(unitId, "email", person),
      ]
        .flatMap((known) => known?.to ?? [])
        .sort()
        .at(-1);
      const lastDay =
        ownDay ??
        (
          find(unitId, "name", person) ??
          find(unitId, "formerName", person) ??
          find(unitId, "erased", person)
        )?.to;
      if (lastDay) moveOuts.set(_id, { lastDay, isCertain: ownDay !== undefined });
    }
  }
  return moveOuts;
}
