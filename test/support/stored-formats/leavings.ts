/**
 * Adds the data about people that releases have from format 14 on: partners, a question about a household, former and
 * erased stays, people who return, flats with staircases, a deputy's terms, and the new states of sessions.
 */
import { DAY_MS } from "#backbone/basics";
import type { Body, Person, Rest } from "#harness/product";
import { type House, reportUnmarked, send } from "./activity.ts";
import type { Office } from "./books.ts";
import { MANAGER, NEIGHBOUR, PASSWORD, RESIDENT, type Recording } from "./recording.ts";
import { travelTo } from "./time.ts";

interface Tenant extends House {
  /** The residency's API path, `/residencies/{id}`. */
  residency: string;
}

export async function addLeavings(house: House, { quiet }: Office): Promise<void> {
  await nameDeputy(house);
  await leavePartnerBehind(house);
  await returnAfterMoveOut(house, quiet);
  await claimFormerHome(house);
  await deleteFormerTenants(house);
  await sellFlat(house);
  await importStaircases(house);
  await quiet();
}

const addUnit = async (house: House, name: string): Promise<string> => {
  const units = `POST /buildings/${house.buildingId}/units`;
  return (await send(house, house.people.manager, units, { name })).id;
};

/** Returns the house as a new tenant of a new flat sees it. */
async function addTenant(house: House, name: string, unit: string): Promise<Tenant> {
  const { rest, people } = house;
  const resident = await rest.newPerson(people.admin, name);
  const unitId = await addUnit(house, unit);
  await rest.moveIn(resident, people.manager, unitId);
  const [{ id }] = (await rest.as(resident).get("/residencies")).body.items;
  const residency = `/residencies/${id}`;
  return { ...house, unitId, people: { ...people, resident }, residency };
}

async function addPartner(home: Tenant, name: string): Promise<void> {
  const request = `POST ${home.residency}/partner-request`;
  const email = `${name.toLowerCase()}@example.com`;
  await send(home, home.people.resident, request, { name, email });
  await send(home, home.people.manager, `${request}/confirm`, { email });
}

/** Gives a tenant with a partner and a confirmed first day one running and one planned term. */
async function nameDeputy(house: House): Promise<void> {
  const home = await addTenant(house, "Dana", "K1");
  const { manager, resident } = home.people;
  await addPartner(home, "Dirk");
  await send(home, manager, `PATCH ${home.residency}`, { from: "2079-06-01" });
  const deputy = { userId: resident.id, buildingIds: [house.buildingId] };
  const inDays = (days: number): Date => new Date(Date.now() + days * DAY_MS);
  for (const term of [{ to: inDays(14) }, { from: inDays(30), to: inDays(40) }])
    await send(home, manager, "POST /deputies", { ...deputy, ...term });
}

async function leavePartnerBehind(house: House): Promise<void> {
  const home = await addTenant(house, "Rudolf", "K2");
  await addPartner(home, "Petra");
  await send(home, home.people.manager, `POST ${home.residency}/revoke`, {
    reason: "The lease was terminated.",
  });
}

/** Lets a reporter move out and in again. A manager then ends the new residency by mistake, and undoes that. */
async function returnAfterMoveOut(house: House, quiet: Office["quiet"]): Promise<void> {
  const home = await addTenant(house, "Ronja", "K3");
  const { manager, resident } = home.people;
  await reportUnmarked(home, "A hinge");
  await house.rest.moveOut(resident);
  await quiet();
  const { id } = await send(home, manager, `POST /units/${home.unitId}/residents`, {
    userId: resident.id,
    relation: "tenant",
  });
  await quiet();
  await send(home, manager, `POST /residencies/${id}/end`);
  await send(home, manager, `PATCH /residencies/${id}`, { to: null });
}

/** Lets a former tenant try a wrong code, and then ask to join her flat again. */
async function claimFormerHome(house: House): Promise<void> {
  const { rest, unitId, people } = await addTenant(house, "Frida", "K4");
  await rest.moveOut(people.resident);
  await rest.renew(people.resident);
  const claim = { unitId, relation: "tenant" };
  await rest.as(people.resident).post("/residencies", { ...claim, code: "ABCDE-FGHJK" });
  await send(house, people.resident, "POST /residencies", claim);
}

/** Leaves three former stays: of a renamed and deleted contact, of an erased one, and of one in a retired flat. */
async function deleteFormerTenants(house: House): Promise<void> {
  const { rest, people } = house;
  const { manager } = people;
  async function addFormerTenant(unit: string, name: string): Promise<Body> {
    const contacts = `POST /units/${await addUnit(house, unit)}/contacts`;
    const email = `tenant.${unit.toLowerCase()}@example.com`;
    const tenant = { name, email, relation: "tenant", from: "2078-01-01" };
    const { id, unitId } = await send(house, manager, contacts, tenant);
    await send(house, manager, `PATCH /contacts/${id}`, { to: "2079-06-30" });
    return { id, unitId };
  }
  const deleted = `/contacts/${(await addFormerTenant("K5", "Lea Left")).id}`;
  await send(house, manager, `PATCH ${deleted}`, { name: "Lea Married" });
  await rest.ok(204, rest.as(manager).delete(deleted));
  const { id } = await addFormerTenant("K6", "Erik Erased");
  await rest.ok(204, rest.as(manager).delete(`/contacts/${id}?erase=true`));
  const unit = `/units/${(await addFormerTenant("K7", "Vera Vacated")).unitId}`;
  const { body } = await rest.as(manager).get(`${unit}/retirement-preview`);
  await send(house, manager, `POST ${unit}/retire`, { affected: body.affected });
}

async function sellFlat(house: House): Promise<void> {
  const { manager } = house.people;
  const contacts = `POST /units/${await addUnit(house, "K8")}/contacts`;
  const { id } = await send(house, manager, contacts, {
    name: "Silke Seller",
    email: "silke.seller@example.com",
    relation: "owner",
    from: "2078-01-01",
  });
  await send(house, manager, `PATCH /contacts/${id}`, {
    name: "Bruno Buyer",
    from: "2080-01-01",
    isSamePerson: false,
  });
}

async function importStaircases(house: House): Promise<void> {
  const rows = ["1", "2"].flatMap((staircase) =>
    ["71", "72"].map((unit) => ({ unit, staircase })),
  );
  const path = `/buildings/${house.buildingId}/import`;
  await send(house, house.people.manager, `POST ${path}`, { rows });
}

/**
 * Returns the sessions after the manager has confirmed hers, the neighbour has refreshed his tokens, and the resident has
 * had hers reissued. It also ends two other sessions: one by a logout, and one by a reused token.
 */
export async function useSessions(
  rest: Rest,
  sessions: Recording["sessions"],
): Promise<Recording["sessions"]> {
  async function refresh(session?: Pick<Person, "refreshToken">) {
    const request = rest.post("/auth/refresh", { refreshToken: session?.refreshToken });
    const { accessToken, refreshToken } = (await rest.ok(200, request)).body;
    return { token: accessToken, refreshToken };
  }
  const manager = rest.as({ token: sessions[MANAGER]?.token ?? "" });
  await rest.ok(204, manager.post("/auth/confirm", { currentPassword: PASSWORD }));
  await rest.ok(204, rest.as(await rest.login(RESIDENT, PASSWORD)).post("/auth/logout"));
  const stolen = await rest.login(RESIDENT, PASSWORD);
  await refresh(await refresh(stolen));
  await rest.ok(401, rest.post("/auth/refresh", { refreshToken: stolen.refreshToken }));
  await refresh(sessions[RESIDENT]);
  // For ten seconds, a repeated refresh gets the same token instead of a reissued one.
  travelTo(new Date(Date.now() + 11_000));
  return {
    ...sessions,
    [RESIDENT]: await refresh(sessions[RESIDENT]),
    [NEIGHBOUR]: await refresh(sessions[NEIGHBOUR]),
  };
}
