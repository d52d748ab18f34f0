import type { Db } from "mongodb";
import { makeIndexes } from "#backbone/support";
import { ensureAttemptIndexes } from "#shared/access/attempt-limits";
import { deputies } from "./deputies/deputy.ts";
import { staffInvitations } from "./invitations/staff-invitations.ts";
import { challenges, passkeys } from "./passkeys/passkeys.ts";
import { sessions, users } from "./repository.ts";

export async function ensureIndexes(db: Db): Promise<void> {
  await Promise.all([
    users(db).createIndexes([
      { key: { email: 1 }, unique: true },
      { key: { "roles.role": 1 } },
      { key: { "roles.buildingId": 1, _id: -1 } },
    ]),
    makeIndexes(sessions(db), [
      { key: { userId: 1 } },
      { key: { expiresAt: 1 }, expireAfterSeconds: 0 },
    ]),
    makeIndexes(staffInvitations(db), [
      { key: { buildingId: 1, email: 1 }, unique: true },
      { key: { buildingId: 1, _id: -1 } },
      { key: { email: 1 } },
      { key: { invitedBy: 1 } },
      { key: { expiresAt: 1 }, expireAfterSeconds: 0 },
    ]),
    deputies(db).createIndexes([
      { key: { buildingIds: 1, _id: -1 } },
      { key: { userId: 1 } },
      { key: { namedById: 1 } },
    ]),
    passkeys(db).createIndexes([
      { key: { userId: 1, id: -1 } },
      { key: { id: 1 }, unique: true },
    ]),
    makeIndexes(challenges(db), [{ key: { expiresAt: 1 }, expireAfterSeconds: 0 }]),
    ensureAttemptIndexes(db),
  ]);
}
