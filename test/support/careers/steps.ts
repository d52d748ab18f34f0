/**
 * The random steps that change roles, residencies and orders in a building. Each step acts through the API and updates
 * the model. It returns false if it is not possible in the current state.
 */
import { expect } from "@jest/globals";
import { buildOfferLines, buildWorkSlot } from "#harness/market";
import type { Body, Person } from "#harness/product";
import { toLocalDay } from "#shared/days";
import {
  type House,
  isManager,
  isStaff,
  livesIn,
  type Member,
  type Role,
} from "./model.ts";

export interface Stage {
  house: House;
  buildingId: string;
  /** The ids of the flat that tenants move into (`letId`) and of the flat that changes owners (`soldId`). */
  letId: string;
  soldId: string;
  accountId: string;
  admin: Person;
  /** The building's permanent manager, whom no step removes. */
  boss: Person;
  /** A permanent resident, who reports all tickets. */
  resident: Person;
  pick<T>(choices: readonly T[]): T | undefined;
  /** Returns a number that no other step has used. */
  next(): number;
  /** Sends a request and returns the response body. Throws unless the request succeeds. */
  ask(by: Person, method: string, path: string, body?: object): Promise<Body>;
  accepts(token: string): Promise<boolean>;
  loadToken(invitationId: string): Promise<string>;
  newMember(): Promise<Member>;
  settled(): Promise<void>;
}

type Step = (stage: Stage) => Promise<unknown>;

const ROLES: readonly Role[] = ["manager", "staff", "provider", "provider"];
const today = (): string => toLocalDay(Date.now(), "Europe/Berlin");
const pickMember = (
  { house, pick }: Stage,
  predicate: (member: Member) => unknown = () => true,
) => pick(house.people.filter(predicate));
const pickManager = (stage: Stage, excluded?: Member): Person =>
  pickMember(stage, (member) => isManager(member) && member !== excluded) ?? stage.boss;

function closeInvitations({ house }: Stage, to: Member, roles: readonly Role[]): void {
  for (const invitation of house.invitations)
    if (invitation.to === to && roles.includes(invitation.role))
      invitation.isOpen = false;
}

function grant(stage: Stage, member: Member, role: Role): void {
  member.roles.add(role);
  closeInvitations(stage, member, [role]);
}

function revoke(stage: Stage, member: Member, role: Role): void {
  member.roles.delete(role);
  closeInvitations(stage, member, [role, "staff", "provider"]);
  if (role === "manager") member.deputyId = undefined;
  if (role === "provider") member.providerId = undefined;
}

const invite: Step = async (stage) => {
  const { house, admin, buildingId } = stage;
  const to = pickMember(
    stage,
    (member) => !house.invitations.some((sent) => sent.to === member && sent.isOpen),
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
  const [member, role] = invitation
    ? [invitation.to, invitation.role]
    : [pickMember(stage), stage.pick(ROLES)];
  if (role === "manager" || stage.pick([true, false]))
    await stage.ask(admin, "POST", `/users/${member.id}/roles`, { role, buildingId });
  else
    await stage.ask(admin, "PUT", `/buildings/${buildingId}/staff/${member.id}`, {
      role,
    });
  grant(stage, member, role);
};

const deputise: Step = async (stage) => {
  const member = pickMember(stage, (person) => person.deputyId || !isManager(person));
  if (!member) return false;
  if (member.deputyId) {
    await stage.ask(stage.boss, "DELETE", `/deputies/${member.deputyId}`);
    member.deputyId = undefined;
    return;
  }
  const time = {
    userId: member.id,
    buildingIds: [stage.buildingId],
    to: new Date(Date.now() + 7 * 86_400_000).toISOString(),
  };
  member.deputyId = (await stage.ask(stage.admin, "POST", "/deputies", time)).id;
};

const remove: Step = async (stage) => {
  const { admin, buildingId } = stage;
  const member = pickMember(stage, (person) => person.roles.size > 0 || person.deputyId);
  if (!member) return false;
  const role = stage.pick([...member.roles]) ?? "manager";
  const way = stage.pick(["roles", "staff list", "marketplace"]);
  if (role !== "manager" && way === "staff list") {
    await stage.ask(
      pickManager(stage, member),
      "DELETE",
      `/buildings/${buildingId}/staff/${member.id}`,
    );
    for (const held of ["staff", "provider"] as const)
      if (member.roles.has(held)) revoke(stage, member, held);
    return;
  }
  if (role === "provider" && way === "marketplace" && member.providerId)
    await stage.ask(stage.boss, "POST", `/providers/${member.providerId}/dismiss`, {
      buildingId,
    });
  else
    await stage.ask(
      admin,
      "DELETE",
      `/users/${member.id}/roles/${role}?buildingId=${buildingId}`,
    );
  revoke(stage, member, role);
};

const moveIn: Step = async (stage) => {
  const member = pickMember(stage, (person) => !person.tenancyId);
  if (!member) return false;
  const { code } = await stage.ask(stage.boss, "POST", `/units/${stage.letId}/codes`, {});
  member.tenancyId = (
    await stage.ask(member, "POST", "/residencies", { code, relation: "tenant" })
  ).id;
};

const moveOut: Step = async (stage) => {
  const member = pickMember(stage, (person) => person.tenancyId);
  if (!member) return false;
  const [by, way, body] = stage.pick([
    [member, "end", {}],
    [stage.boss, "end", {}],
    [stage.boss, "revoke", { reason: "Gone." }],
  ] as const);
  await stage.ask(by, "POST", `/residencies/${member.tenancyId}/${way}`, body);
  member.tenancyId = undefined;
};

/** Sells the flat. The buyer either has no user account, or joins through the contact list or with a code. */
const sell: Step = async (stage) => {
  const { house, boss, soldId: unitId } = stage;
  const { contactId, residencyId, login: seller } = house.owner;
  if (seller) await stage.ask(boss, "POST", `/residencies/${residencyId}/end`, {});
  else await stage.ask(boss, "PATCH", `/contacts/${contactId}`, { to: today() });
  const login = stage.pick([
    undefined,
    ...house.people.filter((member) => member !== seller),
  ]);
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
    way === "code"
      ? await stage.ask(boss, "POST", `/units/${unitId}/codes`, { relation: "owner" })
      : {};
  const claim = { unitId, code, relation: "owner" };
  const { id, status } = await stage.ask(login, "POST", "/residencies", claim);
  // A code only makes a claim until a listed seller's last day has ended.
  if (status === "pending")
    await stage.ask(boss, "POST", `/residencies/${id}/verify`, {});
  house.owner.residencyId = id;
};

const link: Step = async (stage) => {
  const { house, boss, accountId } = stage;
  const path = `/payer-accounts/${accountId}`;
  if (house.linked) {
    await stage.ask(boss, "POST", `${path}/unlink`, { payerId: house.linked.id });
    house.linked = undefined;
    return;
  }
  house.linked = pickMember(stage, (member) => livesIn(house, member) || isStaff(member));
  if (!house.linked) return false;
  await stage.ask(boss, "PATCH", path, { payerId: house.linked.id });
};

/** Orders a repair from a provider. The manager who accepts the offer may differ from the one who requested the quote. */
const order: Step = async (stage) => {
  const { house, resident, letId: unitId, buildingId } = stage;
  const provider = pickMember(stage, (member) => member.roles.has("provider"));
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
    pickManager(stage, provider),
    "POST",
    `/buildings/${buildingId}/quotes`,
    request,
  );
  const offer = {
    lines: buildOfferLines(8_000),
    ...buildWorkSlot(new Date(), 48 + 3 * number),
  };
  await stage.ask(provider, "POST", `/quotes/${quote.id}/offers`, offer);
  const { jobId } = await stage.ask(
    pickManager(stage, provider),
    "POST",
    `/quotes/${quote.id}/accept`,
    { offerVersion: 1, onAccount: true },
  );
  provider.providerId = quote.providerId;
  house.orders = [
    ...house.orders.filter(
      (otherOrder, index, orders) => otherOrder.isOpen || index === orders.length - 1,
    ),
    { word, ticketId, quoteId: quote.id, jobId, provider, isOpen: true },
  ];
};

const finishJob: Step = async (stage) => {
  const openOrder = stage.pick(stage.house.orders.filter(({ isOpen }) => isOpen));
  if (!openOrder) return false;
  const path = `/jobs/${openOrder.jobId}/transitions`;
  const to = stage.pick(["completed", "completed", "cancelled"]);
  if (to === "completed")
    await stage.ask(openOrder.provider, "POST", path, { to: "delivered" });
  await stage.ask(pickManager(stage, openOrder.provider), "POST", path, { to });
  openOrder.isOpen = false;
};

const deleteLogin: Step = async (stage) => {
  const { house, admin, boss, buildingId, soldId } = stage;
  const member = stage.pick([house.owner.login ?? pickMember(stage), pickMember(stage)]);
  if (stage.pick([true, false])) await stage.ask(member, "DELETE", "/users/me");
  else await stage.ask(admin, "DELETE", `/users/${member.id}`);
  closeInvitations(stage, member, ROLES);
  for (const memberOrder of house.orders)
    if (memberOrder.provider === member) memberOrder.isOpen = false;
  if (house.linked === member) house.linked = undefined;
  house.people[house.people.indexOf(member)] = await stage.newMember();
  if (house.owner.login !== member) return;
  const { items } = await stage.ask(
    boss,
    "GET",
    `/buildings/${buildingId}/people?unitId=${soldId}`,
  );
  const { contactId } = items[0].people.find(
    ({ name, to }: Body) => name === member.name && to === null,
  );
  house.owner = { name: member.name, contactId };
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
