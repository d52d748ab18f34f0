/** The manager's office in the demo building: the look of e-mails, an import, invitations, a silence and an API key. */
import { DAY_MS } from "#backbone/basics";
import { acceptInvitation } from "./accounts.ts";
import { eventually } from "./repeat.ts";
import type { Stage } from "./stage.ts";

/** He is not among the printed accounts, so that all of those can write. */
const LEO = { email: "leo.loud@example.com", displayName: "Leo Loud" };
const SECOND_FLOOR = [
  {
    unit: "A 2.01",
    floor: 2,
    share: 310,
    name: "Ida Invited",
    email: "ida.invited@example.com",
    relation: "owner",
  },
  {
    unit: "A 2.02",
    floor: 2,
    share: 190,
    name: LEO.displayName,
    email: LEO.email,
    relation: "tenant",
  },
];

export async function office(stage: Stage): Promise<void> {
  const { manager, buildingId } = stage;
  const building = `/buildings/${buildingId}`;
  await manager.call("PUT", `${building}/mail-appearance`, {
    senderName: "Linden Property Management",
  });
  await manager.call("POST", `${building}/import`, { rows: SECOND_FLOOR });
  await manager.call("POST", `${building}/invitations`, {});
  await manager.call("POST", `${building}/staff-invitations`, {
    email: "carl.caretaker@example.com",
    role: "staff",
  });
  // The key itself is shown once and not kept, so nobody can use it.
  await manager.call("POST", "/api-keys", {
    name: "Screen in the lobby",
    buildingIds: [buildingId],
    scopes: ["resources:read", "bookings:read"],
  });
  await acceptInvitation(stage, LEO);
  const leo = await eventually("The new member", async () => {
    const { items } = await manager.call(
      "GET",
      `/members?buildingId=${buildingId}&limit=100`,
    );
    return items.find(({ displayName }: typeof LEO) => displayName === LEO.displayName);
  });
  await manager.call("PUT", `${building}/silences/${leo.userId}`, {
    until: new Date(Date.now() + 7 * DAY_MS).toISOString(),
    reason: "Insults in private messages, after a warning.",
  });
}
