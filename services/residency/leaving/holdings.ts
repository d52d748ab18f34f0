/** What a manager holds in the residency service: the codes, invitations and approved addresses that let people in. */
import type { HeldItem, Holding } from "#shared/access/holdings";
import type { DbOrTx } from "#shared/mongo/collection";
import {
  findUsableCodes,
  revokeCodesAndInvitations,
} from "../contacts/revoke-admissions.ts";
import { contacts } from "../repository.ts";

async function listContacts(
  source: DbOrTx,
  userIds: string[],
  field: string,
  filter: object = {},
): Promise<HeldItem[]> {
  return contacts(source)
    .aggregate<HeldItem>([
      { $match: { [field]: { $in: userIds }, ...filter } },
      { $project: { _id: 0, id: 1, buildingId: 1, userId: `$${field}` } },
    ])
    .toArray();
}

const admissions = (
  kind: Holding<"residency">["kind"],
  list: Holding<"residency">["list"],
): Holding<"residency"> => ({
  kind,
  need: "manage",
  list,
  end: revokeCodesAndInvitations,
});

export const holdings: Holding<"residency">[] = [
  admissions("code", async (source, userIds, now) =>
    (await findUsableCodes(source, userIds, now)).map(
      ({ _id: id, createdBy: userId = "", buildingId }) => ({ id, userId, buildingId }),
    ),
  ),
  admissions("invitation", (source, userIds) =>
    listContacts(source, userIds, "invitation.sentBy", { userId: null }),
  ),
  admissions(null, async (source, userIds) => [
    ...(await listContacts(source, userIds, "invitation.sentBy")),
    ...(await listContacts(source, userIds, "vouchedBy")),
  ]),
];
