/** What can happen in a building. Each step acts through the API and updates the model, or returns false if it can't happen now. */
import { expect } from "@jest/globals";
import { DateTime } from "luxon";
import { line, workTime } from "../../../proof/world/market.ts";
import type { Body, Person } from "../../../proof/world/product.ts";
import {
  type House,
  isStaff,
  livesIn,
  type Member,
  manages,
  type Role,
} from "./model.ts";

export interface Stage {
  house: House;
  buildingId: string;
  /** The flat that is let, and the one that is sold. */
  letId: string;
  soldId: string;
  accountId: string;
  admin: Person;
  /** The manager that the building names. */
  boss: Person;
  /** Lives there throughout, and reports all problems. */
  resident: Person;
  pick<T>(among: readonly T[]): T | undefined;
  /** A word or number that no other step has had. */
  next(): number;
  /** Rejects unless it succeeds. */
  ask(by: Person, method: string, path: string, body?: object): Promise<Body>;
  accepts(token: string): Promise<boolean>;
  loadToken(invitationId: string): Promise<string>;
  newMember(): Promise<Member>;
  settled(): Promise<void>;
}

type Step = (stage: Stage) => Promise<unknown>;

const ROLES: readonly Role[] = ["manager", "staff", "provider", "provider"];
const today = (): string =>
  DateTime.now().setZone("Europe/Berlin").toFormat("yyyy-MM-dd");
const anyone = ({ house, pick }: Stage, fits: (one: Member) => unknown = () => true) =>
  pick(house.people.filter(fits));
const anyManager = (stage: Stage, besides?: Member): Person =>
  anyone(stage, (one) => manages(one) && one !== besides) ?? stage.boss;

function overtake({ house }: Stage, to: Member, roles: readonly Role[]): void {
  for (const one of house.invitations)
    if (one.to === to && roles.includes(one.role)) one.isOpen = false;
}

function grant(stage: Stage, one: Member, role: Role): void {
  one.roles.add(role);
  overtake(stage, one, [role]);
}

function revoke(stage: Stage, one: Member, role: Role): void {
  one.roles.delete(role);
  overtake(stage, one, [role, "staff", "provider"]);
  if (role === "manager") one.deputyId = undefined;
  if (role === "provider") one.providerId = undefined;
}

const invite: Step = async (stage) => {
  const { house, admin, buildingId } = stage;
  const to = anyone(
    stage,
    (one) => !house.invitations.some((sent) => sent.to === one && sent.isOpen),
  );
  if (!to) return false;
  const role = stage.pick(ROLES);
  const { id } = await stage.ask(
    admin,
    "POST",
    `/buildings/${buildingId}/staff-invitations`,
    { email: to.email, role },
  );
  house.invitations.push({ to, role, token: await stage.loadToken(id), isOpen: true });
};

const openInvitation: Step = async (stage) => {
  const invitation = stage.pick(stage.house.invitations.slice(-3));
  if (!invitation) return false;
  expect(await stage.accepts(invitation.token)).toBe(invitation.isOpen);
  if (invitation.isOpen) grant(stage, invitation.to, invitation.role);
};

const appoint: Step = async (stage) => {
  const { house, admin, buildingId } = stage;
  const invitation = stage.pick([
    undefined,
    ...house.invitations.filter(({ isOpen }) => isOpen),
  ]);
  const [one, role] = invitation
    ? [invitation.to, invitation.role]
    : [anyone(stage), stage.pick(ROLES)];
  if (role === "manager" || stage.pick([true, false]))
    await stage.ask(admin, "POST", `/users/${one.id}/roles`, { role, buildingId });
  else
    await stage.ask(admin, "PUT", `/buildings/${buildingId}/staff/${one.id}`, { role });
  grant(stage, one, role);
};

const deputise: Step = async (stage) => {
  const one = anyone(stage, (person) => person.deputyId || !manages(person));
  if (!one) return false;
  if (one.deputyId) {
    await stage.ask(stage.boss, "DELETE", `/deputies/${one.deputyId}`);
    one.deputyId = undefined;
    return;
  }
  const time = {
    userId: one.id,
    buildingIds: [stage.buildingId],
    to: DateTime.now().plus({ days: 7 }).toUTC().toISO(),
  };
  one.deputyId = (await stage.ask(stage.admin, "POST", "/deputies", time)).id;
};

const remove: Step = async (stage) => {
  const { admin, buildingId } = stage;
  const one = anyone(stage, (person) => person.roles.size > 0 || person.deputyId);
  if (!one) return false;
  const role = stage.pick([...one.roles]) ?? "manager";
  const way = stage.pick(["roles", "staff list", "marketplace"]);
  if (role !== "manager" && way === "staff list") {
    await stage.ask(
      anyManager(stage, one),
      "DELETE",
      `/buildings/${buildingId}/staff/${one.id}`,
    );
    for (const held of ["staff", "provider"] as const)
      if (one.roles.has(held)) revoke(stage, one, held);
    return;
  }
  if (role === "provider" && way === "marketplace" && one.providerId)
    await stage.ask(stage.boss, "POST", `/providers/${one.providerId}/dismiss`, {
      buildingId,
    });
  else
    await stage.ask(
      admin,
      "DELETE",
      `/users/${one.id}/roles/${role}?buildingId=${buildingId}`,
    );
  revoke(stage, one, role);
};

const moveIn: Step = async (stage) => {
  const one = anyone(stage, (person) => !person.tenancyId);
  if (!one) return false;
  const { code } = await stage.ask(stage.boss, "POST", `/units/${stage.letId}/codes`, {});
  one.tenancyId = (
    await stage.ask(one, "POST", "/residencies", { code, relation: "tenant" })
  ).id;
};

const moveOut: Step = async (stage) => {
  const one = anyone(stage, (person) => person.tenancyId);
  if (!one) return false;
  const [by, way, body] = stage.pick([
    [one, "end", {}],
    [stage.boss, "end", {}],
    [stage.boss, "revoke", { reason: "Gone." }],
  ] as const);
  await stage.ask(by, "POST", `/residencies/${one.tenancyId}/${way}`, body);
  one.tenancyId = undefined;
};

/** The buyer joins by the list or with a code, or has no login. */
const sell: Step = async (stage) => {
  const { house, boss, soldId: unitId } = stage;
  const { contactId, residencyId, login: seller } = house.owner;
  if (seller) await stage.ask(boss, "POST", `/residencies/${residencyId}/end`, {});
  else await stage.ask(boss, "PATCH", `/contacts/${contactId}`, { to: today() });
  const login = stage.pick([undefined, ...house.people.filter((one) => one !== seller)]);
  const name = login?.name ?? `Buyer ${stage.next()}`;
  const way = login ? stage.pick(["list", "code"]) : "list";
  house.owner = { name, contactId: "", login };
  if (way === "list") {
    const entry = { name, email: login?.email, relation: "owner" };
    house.owner.contactId = (
      await stage.ask(boss, "POST", `/units/${unitId}/contacts`, entry)
    ).id;
  }
  if (!login) return;
  const { code } =
    way === "code" ? await stage.ask(boss, "POST", `/units/${unitId}/codes`, {}) : {};
  house.owner.residencyId = (
    await stage.ask(login, "POST", "/residencies", { unitId, code, relation: "owner" })
  ).id;
};

const link: Step = async (stage) => {
  const { house, boss, accountId } = stage;
  const path = `/payer-accounts/${accountId}`;
  if (house.linked) {
    await stage.ask(boss, "POST", `${path}/unlink`, { payerId: house.linked.id });
    house.linked = undefined;
    return;
  }
  house.linked = anyone(stage, (one) => livesIn(house, one) || isStaff(one));
  if (!house.linked) return false;
  await stage.ask(boss, "PATCH", path, { payerId: house.linked.id });
};

/** One manager asks, and another may accept. */
const order: Step = async (stage) => {
  const { house, resident, letId: unitId, buildingId } = stage;
  const provider = anyone(stage, (one) => one.roles.has("provider"));
  if (!provider || house.orders.filter(({ isOpen }) => isOpen).length > 1) return false;
  const number = stage.next();
  const word = `fault${number}x`;
  const report = {
    unitId,
    category: "other",
    title: word,
    description: `It is a ${word}.`,
  };
  const { id: ticketId } = await stage.ask(resident, "POST", "/tickets", report);
  const request = {
    userId: provider.id,
    title: "A repair",
    description: "Please.",
    ticketId,
  };
  const quote = await stage.ask(
    anyManager(stage, provider),
    "POST",
    `/buildings/${buildingId}/quotes`,
    request,
  );
  const offer = { lines: line(8_000), ...workTime(new Date(), 48 + 3 * number) };
  await stage.ask(provider, "POST", `/quotes/${quote.id}/offers`, offer);
  const { jobId } = await stage.ask(
    anyManager(stage, provider),
    "POST",
    `/quotes/${quote.id}/accept`,
    { offerVersion: 1, onAccount: true },
  );
  provider.providerId = quote.providerId;
  house.orders = [
    ...house.orders.filter((one, at, all) => one.isOpen || at === all.length - 1),
    { word, ticketId, quoteId: quote.id, jobId, provider, isOpen: true },
  ];
};

const finishJob: Step = async (stage) => {
  const one = stage.pick(stage.house.orders.filter(({ isOpen }) => isOpen));
  if (!one) return false;
  const path = `/jobs/${one.jobId}/transitions`;
  const to = stage.pick(["completed", "completed", "cancelled"]);
  if (to === "completed")
    await stage.ask(one.provider, "POST", path, { to: "delivered" });
  await stage.ask(anyManager(stage, one.provider), "POST", path, { to });
  one.isOpen = false;
};

const deleteLogin: Step = async (stage) => {
  const { house, admin, boss, buildingId, soldId } = stage;
  const one = stage.pick([house.owner.login ?? anyone(stage), anyone(stage)]);
  if (stage.pick([true, false])) await stage.ask(one, "DELETE", "/users/me");
  else await stage.ask(admin, "DELETE", `/users/${one.id}`);
  overtake(stage, one, ROLES);
  for (const own of house.orders) if (own.provider === one) own.isOpen = false;
  if (house.linked === one) house.linked = undefined;
  house.people[house.people.indexOf(one)] = await stage.newMember();
  if (house.owner.login !== one) return;
  const { items } = await stage.ask(
    boss,
    "GET",
    `/buildings/${buildingId}/people?unitId=${soldId}`,
  );
  const { contactId } = items[0].people.find(
    ({ name, to }: Body) => name === one.name && to === null,
  );
  house.owner = { name: one.name, contactId };
};

export const STEPS = {
  invite,
  openInvitation,
  appoint,
  deputise,
  remove,
  moveIn,
  moveOut,
  sell,
  link,
  order,
  finishJob,
  deleteLogin,
};
