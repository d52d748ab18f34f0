/**
 * The building in which random histories are played, and its people. Ann and Abe live in flat A, Nia lives in B, and Neo
 * may move in. Flat C is empty, and L is the lift. Cat and Cal are caretakers, Max and Mia are managers, and Pat is a
 * firm. Oda manages another building.
 */
import type { Body } from "#harness/product";
import { openProduct } from "../fixtures/product.ts";
import type { Defer } from "../fixtures/set-up.ts";

export const HOMES = { ann: "A", abe: "A", nia: "B", neo: undefined };
export const ROLES = { cat: "staff", cal: "staff", max: "manager", mia: "manager" };
export const FLATS = ["A", "B", "C"];

export const isFinal = ({ status }) => ["closed", "cancelled"].includes(status);
export const isActive = ({ status }) => ["open", "in_progress"].includes(status);
export const isLive = (ticket) => isActive(ticket) || ticket.status === "deferred";
export const holdsTime = ({ status }) =>
  ["pending_approval", "confirmed"].includes(status);
export const overlap = (a, b) => a.from < b.to && b.from < a.to;

/** Turns a rejected request into `undefined`, and passes any other error on. */
export function ignoreRejection(error): undefined {
  if (!(error.status < 500)) throw error;
}

export async function openHouse(defer: Defer) {
  const { rest, admin, clock, broker } = await openProduct(
    defer,
    { RATE_LIMIT_PER_MINUTE: 0, RATE_LIMIT_AUTH_PER_MINUTE: 0 },
    {
      services: [
        "tickets",
        "marketplace",
        "ops",
        "billing",
        "booking",
        "community",
        "search",
        "stream",
      ],
    },
  );

  /** Sends a request, and logs in again if a change of roles or the moved clock has ended the session. */
  async function call(who, method: string, path: string, body?, headers?): Promise<Body> {
    let response = await rest.as(who).call(method, path, body, headers);
    if (response.status === 401) {
      await rest.renew(who);
      response = await rest.as(who).call(method, path, body, headers);
    }
    const { status } = response;
    if (status < 300) return response.body ?? {};
    throw Object.assign(
      new Error(`${method} ${path}: ${JSON.stringify(response.body)}`),
      { status },
    );
  }
  const get = (who, path: string) => call(who, "GET", path);
  const post = (who, path: string, body = {}) => call(who, "POST", path, body);
  const list = async (who, path: string) =>
    (await get(who, `${path}${path.includes("?") ? "&" : "?"}limit=100`)).items;

  const { manager: oda } = await rest.newBuilding(admin, "Oak");
  const { id } = await post(admin, "/buildings", {
    name: "Alder",
    address: "1 Alder Street",
    timeZone: "UTC",
  });
  await rest.settled();
  const places = {
    L: await post(admin, `/buildings/${id}/common-areas`, { name: "Lift" }),
  };
  for (const flat of FLATS)
    places[flat] = await post(admin, `/buildings/${id}/units`, { name: `Flat ${flat}` });
  const cast = {};
  let accounts = 0;

  async function addPerson(name: string) {
    await get(admin, "/users/me");
    cast[name] = { ...(await rest.newPerson(admin, `${name}-${++accounts}`)), name };
  }
  const appoint = (who, role: string) =>
    post(admin, `/users/${who.id}/roles`, { role, buildingId: id });
  async function moveIn(who, flat: string) {
    const { code } = await post(admin, `/units/${places[flat].id}/codes`, {
      relation: "tenant",
    });
    Object.assign(who, {
      residencyId: (await post(who, "/residencies", { code })).id,
      home: flat,
    });
  }
  async function moveOut(who) {
    await post(admin, `/residencies/${who.residencyId}/end`);
    who.home = undefined;
  }
  /** Restores a retired flat. Its residents return with it, unless they have moved into another flat meanwhile. */
  async function restore(flat: string) {
    await post(admin, `/units/${places[flat].id}/restore`);
    places[flat].isRetired = false;
    for (const who of Object.keys(HOMES)
      .map((name) => cast[name])
      .filter(({ isGone }) => !isGone))
      for (const residency of await list(who, "/residencies?status=verified")) {
        if (!who.home) Object.assign(who, { residencyId: residency.id, home: flat });
        else if (residency.id !== who.residencyId)
          await post(admin, `/residencies/${residency.id}/end`);
      }
  }
  /** Gives everybody their account, flat and role back. */
  async function resetPeople() {
    for (const flat of FLATS.filter((flat) => places[flat].isRetired))
      await restore(flat);
    for (const name of Object.keys({ ...HOMES, ...ROLES }))
      if (!cast[name] || cast[name].isGone) await addPerson(name);
    for (const [name, flat] of Object.entries(HOMES).filter(
      ([name, flat]) => cast[name].home !== flat,
    )) {
      if (cast[name].home) await moveOut(cast[name]);
      if (flat) await moveIn(cast[name], flat);
    }
    for (const [name, role] of Object.entries(ROLES).filter(
      ([name]) => !cast[name].role,
    )) {
      await appoint(cast[name], role);
      cast[name].role = role;
    }
    await rest.settled();
  }
  await addPerson("pat");
  await appoint(cast.pat, "provider");

  const notifications = broker.backbone
    .database("notifications")
    .collection("notifications");
  let lastNoticeId = "";
  /** Returns the notifications of all people since the last call. */
  async function takeNotices() {
    const notices = await notifications
      .find({ _id: { $gt: lastNoticeId }, channel: "in_app" })
      .sort({ _id: 1 })
      .toArray();
    lastNoticeId = notices.at(-1)?._id ?? lastNoticeId;
    return notices;
  }

  return {
    id,
    rest,
    broker,
    clock,
    admin,
    oda,
    cast,
    places,
    call,
    get,
    post,
    list,
    moveIn,
    moveOut,
    restore,
    resetPeople,
    takeNotices,
    findPerson: (userId: string) => Object.values(cast).find((who) => who.id === userId),
    findPlace: (unitId: string) =>
      Object.keys(places).find((key) => places[key].id === unitId),
  };
}
