/**
 * Creates examples of a manager's work in the demo building: the sender name of e-mails, imported flats, invitations,
 * an API key, and a tenant who is temporarily banned from writing ("silenced").
 */
import { DAY_MS } from "#backbone/basics";
import { acceptInvitation } from "./accounts.ts";
import type { DemoContext } from "./context.ts";
import { waitForValue } from "./retry.ts";

/**
 * The tenant whom the manager bans from writing. He has an extra account, so that the demo accounts on the login page
 * can all write.
 */
const SILENCED_TENANT = { email: "leo.loud@example.com", displayName: "Leo Loud" };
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
    name: SILENCED_TENANT.displayName,
    email: SILENCED_TENANT.email,
    relation: "tenant",
  },
];

export async function seedManagerData(demo: DemoContext): Promise<void> {
  const { manager, buildingId } = demo;
  const buildingPath = `/buildings/${buildingId}`;
  await manager.call("PUT", `${buildingPath}/mail-appearance`, {
    senderName: "Linden Property Management",
  });
  await manager.call("POST", `${buildingPath}/import`, { rows: SECOND_FLOOR });
  await manager.call("POST", `${buildingPath}/invitations`, {});
  await manager.call("POST", `${buildingPath}/staff-invitations`, {
    email: "carl.caretaker@example.com",
    role: "staff",
  });
  // The API returns the key's secret only once, and the demo discards it, so nobody can use this key.
  await manager.call("POST", "/api-keys", {
    name: "Screen in the lobby",
    buildingIds: [buildingId],
    scopes: ["resources:read", "bookings:read"],
  });
  await acceptInvitation(demo, SILENCED_TENANT);
  const silencedMember = await waitForValue("The new member", async () => {
    const { items } = await manager.call(
      "GET",
      `/members?buildingId=${buildingId}&limit=100`,
    );
    return items.find(
      ({ displayName }: typeof SILENCED_TENANT) =>
        displayName === SILENCED_TENANT.displayName,
    );
  });
  await manager.call("PUT", `${buildingPath}/silences/${silencedMember.userId}`, {
    until: new Date(Date.now() + 7 * DAY_MS).toISOString(),
    reason: "Insults in private messages, after a warning.",
  });
}
