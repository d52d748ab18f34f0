/** Tests what ends and what stays when somebody leaves a building, the preview of it, and the upgrade's check. */
import { describe, expect, it } from "@jest/globals";
import { DAY_MS, later, newId } from "#backbone/basics";
import { scheduleLeftoverCheck } from "../../../services/booking/migrations/cancel-leftovers.ts";
import { scheduleTermChecks } from "../../../services/iam/migrations/check-terms.ts";
import { openOffice } from "../../support/access-histories/house.ts";
import { migrate } from "../../support/fixtures/migrate.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

// Without the marketplace, community and integrations, every preview lacks their parts.
const office = await setUp((defer) => openOffice(defer, ["tickets", "booking"]));
const { admin, attempt, broker, call, clock, getDay, rest } = office;
const { backbone } = broker;
const max = await rest.newPerson(admin, "Max");
const inDays = (days: number) => later(clock(), days * DAY_MS).toISOString();
const newPerson = (name: string) => rest.newPerson(admin, `${name}-${newId().slice(-6)}`);

async function act(who, method: string, path: string, body?) {
  const result = await call(who, method, path, body);
  await rest.settled();
  return result;
}
async function openBuilding() {
  const fields = { name: "Ash", address: "1 Ash Street", timeZone: "UTC" };
  const { id } = await act(admin, "POST", "/buildings", { ...fields, managerId: max.id });
  const path = `/buildings/${id}`;
  const room = await act(max, "POST", `${path}/resources`, {
    name: "Workshop",
    kind: "room",
    unit: "hour",
    openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "08:00", to: "20:00" }],
  });
  let bookingCount = 0;
  return {
    id,
    path,
    addFlat: async () =>
      (await act(max, "POST", `${path}/units`, { name: newId().slice(-6) })).id,
    hire: (who) =>
      act(admin, "POST", `/users/${who.id}/roles`, { role: "staff", buildingId: id }),
    dismiss: (who) => act(max, "DELETE", `${path}/staff/${who.id}`),
    manages: async (who) => (await attempt(who, "GET", `${path}/people`)).status === 200,
    book(who) {
      const day = getDay(3 + bookingCount++);
      const hour = { from: `${day}T10:00`, to: `${day}T11:00` };
      return act(who, "POST", "/bookings", { resourceId: room.id, ...hour });
    },
  };
}
const [ash, elm] = [await openBuilding(), await openBuilding()];

async function moveIn(who, unitId: string, relation = "tenant") {
  const { code } = await call(max, "POST", `/units/${unitId}/codes`, { relation });
  return (await act(who, "POST", "/residencies", { code })).id;
}
const nameDeputy = (who, buildings, from = inDays(0), by = max) =>
  act(by, "POST", "/deputies", {
    userId: who.id,
    buildingIds: buildings.map(({ id }) => id),
    from,
    to: inDays(30),
  });
const listTerms = async (who) =>
  (await call(who, "GET", "/deputies")).items
    .filter(({ userId }) => userId === who.id)
    .flatMap(({ buildingIds }) => buildingIds);
const getBooking = ({ id }) => call(max, "GET", `/bookings/${id}`);
const preview = (query: object, who = max) =>
  call(who, "GET", `/leaving-preview?${new URLSearchParams({ ...query })}`);
const countKinds = (groups) =>
  Object.fromEntries(groups.map(({ kind, count }) => [kind, count]));
/** Returns the main paragraph of each e-mail to the manager whose subject matches. */
const listMails = async (subject: RegExp) =>
  (await call(admin, "GET", `/ops/deliveries?to=${max.email}&limit=100`)).items
    .filter((mail) => subject.test(mail.subject))
    .map(({ text }) => text.split("\n\n")[3]);

describe("a caretaker who is removed", () => {
  it("loses his planned term, his booking and his ticket, as the preview says", async () => {
    const carl = await newPerson("Carl");
    await ash.hire(carl);
    await nameDeputy(carl, [ash, elm], inDays(1));
    const booking = await ash.book(carl);
    const ticket = await act(carl, "POST", "/tickets", {
      unitId: await ash.addFlat(),
      category: "other",
      title: "Loose tile",
      description: "It wobbles.",
    });
    await act(max, "POST", `/tickets/${ticket.id}/assign`, { assigneeId: carl.id });

    const shown = await preview({ way: "dismissal", id: carl.id, buildingId: ash.id });
    expect(countKinds(shown.ends)).toEqual({ role: 1, term: 1, ticket: 1, booking: 1 });
    expect(shown).toMatchObject({
      stays: [],
      missing: ["community", "integrations", "marketplace"],
    });
    await ash.dismiss(carl);
    expect(await listTerms(carl)).toEqual([]);
    expect((await getBooking(booking)).status).toBe("cancelled");
    expect((await call(max, "GET", `/tickets/${ticket.id}`)).assigneeId).toBeNull();
  });

  it("keeps her booking if she lives there, and her term in a building for which she still works", async () => {
    const lena = await newPerson("Lena");
    await moveIn(lena, await ash.addFlat());
    for (const building of [ash, elm]) await building.hire(lena);
    await nameDeputy(lena, [ash, elm]);
    const booking = await ash.book(lena);

    const shown = await preview({ way: "dismissal", id: lena.id, buildingId: ash.id });
    expect(countKinds(shown.ends)).toEqual({ role: 1, term: 1 });
    expect(countKinds(shown.stays)).toEqual({ booking: 1 });
    await ash.dismiss(lena);
    expect([await ash.manages(lena), await elm.manages(lena)]).toEqual([false, true]);
    expect((await getBooking(booking)).status).toBe("confirmed");
  });
});

describe("a resident", () => {
  it("takes her booking to another flat, keeps it as a caretaker, and loses it with her last reason", async () => {
    const rita = await newPerson("Rita");
    const [first, unitId] = [
      await moveIn(rita, await ash.addFlat()),
      await ash.addFlat(),
    ];
    const booking = await ash.book(rita);
    const { id } = await act(max, "POST", `/residencies/${first}/move`, { unitId });
    expect(await getBooking(booking)).toMatchObject({ status: "confirmed", unitId });
    const countEnding = async (query = {}) =>
      countKinds((await preview({ way: "move_out", id, ...query }, rita)).ends);
    expect(await countEnding()).toEqual({ booking: 1 });
    expect(await countEnding({ on: getDay(60) })).toEqual({});

    await ash.hire(rita);
    await act(rita, "POST", `/residencies/${id}/end`, {});
    expect(await getBooking(booking)).toMatchObject({
      status: "confirmed",
      unitId: null,
    });
    await ash.dismiss(rita);
    expect((await getBooking(booking)).status).toBe("cancelled");
  });

  it.each([
    ["stays a deputy after a move-out", "move_out", "end", {}, true],
    ["is no deputy after a revocation", "revocation", "revoke", { reason: "No." }, false],
  ])("%s", async (_, way, route, body, staysDeputy) => {
    const dora = await newPerson("Dora");
    const id = await moveIn(dora, await ash.addFlat());
    await nameDeputy(dora, [ash]);
    const { ends, decide } = await preview({ way, id });
    expect([ends.length, decide.terms.length]).toEqual(staysDeputy ? [0, 1] : [1, 0]);
    await act(max, "POST", `/residencies/${id}/${route}`, body);
    expect(await ash.manages(dora)).toBe(staysDeputy);
  });

  it("can preview nobody else's leaving, and a manager no stranger's", async () => {
    const [ann, ben] = [await newPerson("Ann"), await newPerson("Ben")];
    const id = await moveIn(ann, await ash.addFlat());
    const term = await nameDeputy(ann, [ash], inDays(5));
    for (const [who, query] of [
      [ben, `way=move_out&id=${id}`],
      [ann, `way=revocation&id=${id}`],
      [ben, `way=term_end&id=${term.id}`],
      [ann, `way=building_retirement&id=${ash.id}`],
      [max, `way=dismissal&id=${ben.id}&buildingId=${ash.id}`],
    ])
      expect((await attempt(who, "GET", `/leaving-preview?${query}`)).status).toBe(404);
  });
});

describe("a household", () => {
  const list = (unitId: string, name: string, relation: string) =>
    call(max, "POST", `/units/${unitId}/contacts`, { name, relation });
  const listHousehold = async (id: string) =>
    (await preview({ way: "move_out", id })).decide.household.map(({ name }) => name);
  const listQuestions = async (unitId: string) =>
    (await call(max, "GET", `${ash.path}/sale-questions`)).items.filter(
      (question) => question.unitId === unitId,
    );
  async function bring(who, id: string, name: string) {
    const email = `${newId()}@example.com`;
    await call(who, "POST", `/residencies/${id}/partner-request`, { name, email });
    await call(max, "POST", `/residencies/${id}/partner-request/confirm`, { email });
    return email;
  }

  it("has the family that came through a person, and otherwise belongs to the tenant before the owner", async () => {
    const [olga, unitId] = [await newPerson("Olga"), await ash.addFlat()];
    const ownerId = await moveIn(olga, unitId, "owner");
    await list(unitId, "Wife", "family");
    await bring(olga, ownerId, "Son");
    expect((await listHousehold(ownerId)).sort()).toEqual(["Son", "Wife"]);
    const tenant = await list(unitId, "Tenant", "tenant");
    expect(await listHousehold(ownerId)).toEqual(["Son"]);
    expect(await listHousehold(tenant.id)).toEqual(["Wife"]);
  });

  it("stays after a revocation, but its invitations end, and the managers are asked about those without an answer", async () => {
    const [tina, unitId] = [await newPerson("Tina"), await ash.addFlat()];
    const id = await moveIn(tina, unitId);
    const child = await list(unitId, "Child", "family");
    const email = await bring(tina, id, "Partner");
    const body = { reason: "No lease.", answeredFor: [child.id] };
    await act(max, "POST", `/residencies/${id}/revoke`, body);

    const { items } = await call(max, "GET", `${ash.path}/contacts?limit=100`);
    expect(items.find((contact) => contact.email === email)).toMatchObject({
      invitedAt: null,
      lapsed: true,
    });
    const questions = await listQuestions(unitId);
    expect(questions).toMatchObject([{ kind: "left_behind", name: "Partner" }]);
    expect(await listMails(/^Does the household stay/)).toHaveLength(1);
    await call(max, "DELETE", `/units/${unitId}/sale-questions/${questions[0].id}`);
    expect(await listQuestions(unitId)).toEqual([]);
  });

  it("is not invited with everybody after a revocation, but can be invited alone", async () => {
    const [yew, tina] = [await openBuilding(), await newPerson("Tina")];
    const unitId = await yew.addFlat();
    const id = await moveIn(tina, unitId);
    const email = await bring(tina, id, "Partner");
    await call(max, "POST", `/units/${unitId}/contacts`, {
      email: `${newId()}@example.com`,
    });
    await act(max, "POST", `/residencies/${id}/revoke`, { reason: "No lease." });
    expect((await call(max, "GET", `${yew.path}/people`)).totals.toInvite).toBe(1);
    expect(await call(max, "POST", `${yew.path}/invitations`, {})).toEqual({
      invited: 1,
      left: 0,
    });
    const { items } = await call(max, "GET", `${yew.path}/contacts`);
    const partner = items.find((contact) => contact.email === email);
    expect(partner.invitedAt).toBeNull();
    expect(await call(max, "POST", `/contacts/${partner.id}/invite`, {})).toMatchObject({
      lapsed: false,
    });
  });

  it("is asked about after a contact's last day, until that day is removed", async () => {
    const unitId = await ash.addFlat();
    const { id } = await list(unitId, "Tenant", "tenant");
    const child = await list(unitId, "Child", "family");
    await list(unitId, "Wife", "family");
    await act(max, "PATCH", `/contacts/${id}`, {
      to: getDay(-1),
      answeredFor: [child.id],
    });
    expect(await listQuestions(unitId)).toMatchObject([
      { kind: "left_behind", name: "Wife", formerName: "Tenant" },
    ]);
    await act(max, "PATCH", `/contacts/${id}`, { to: null });
    expect(await listQuestions(unitId)).toEqual([]);
  });

  it("is asked about after a move to another flat", async () => {
    const [from, unitId] = [await ash.addFlat(), await ash.addFlat()];
    const id = await moveIn(await newPerson("Tina"), from);
    const child = await list(from, "Child", "family");
    await list(from, "Husband", "family");
    await act(max, "POST", `/residencies/${id}/move`, {
      unitId,
      answeredFor: [child.id],
    });
    expect(await listQuestions(from)).toMatchObject([
      { kind: "left_behind", name: "Husband" },
    ]);
  });
});

it("a building's retirement is confirmed by its preview's numbers, ends its deputies' terms, and allows no new ones", async () => {
  const [oak, dan] = [await openBuilding(), await newPerson("Dan")];
  await moveIn(dan, await oak.addFlat());
  await ash.hire(dan);
  await nameDeputy(dan, [oak, ash]);
  await oak.book(dan);
  const { ends, retirement } = await preview({ way: "building_retirement", id: oak.id });
  expect(countKinds(ends)).toEqual({ term: 1, booking: 1 });
  await act(max, "POST", `${oak.path}/retire`, { affected: retirement.affected });
  expect(await listTerms(dan)).toEqual([ash.id]);

  // Only iam knows of the retirement now, as it does while the residency service is down.
  await backbone
    .database("residency")
    .collection("buildings")
    .updateOne({ _id: oak.id }, { $set: { retiredAt: null } });
  const term = { userId: dan.id, buildingIds: [oak.id], to: inDays(3) };
  for (const { body } of [
    await attempt(max, "POST", "/deputies", term),
    await attempt(max, "PUT", `${oak.path}/staff/${dan.id}`, { role: "staff" }),
  ])
    expect(body.code).toBe("BUILDING_RETIRED");
});

it("somebody who is given a role in a further building stays logged in", async () => {
  const mia = await newPerson("Mia");
  await ash.hire(mia);
  await rest.renew(mia);
  await elm.hire(mia);
  expect((await rest.as(mia).get("/users/me")).body.roles).toHaveLength(2);
});

it("an upgrade ends the terms and bookings of removed people, and asks the managers once about a doubtful term", async () => {
  const fir = await openBuilding();
  const people = {};
  for (const name of ["removed", "revoked", "outsider", "kept"])
    people[name] = await newPerson(name);
  const { removed, revoked, outsider, kept } = people;
  for (const who of [removed, kept]) await fir.hire(who);
  const residencyId = await moveIn(revoked, await fir.addFlat());
  for (const who of Object.values(people)) await nameDeputy(who, [fir], inDays(1), admin);
  const [lost, held] = [await fir.book(removed), await fir.book(kept)];

  // Putting the documents back leaves them as release 2.0.0 did.
  const terms = backbone.database("iam").collection("deputies");
  const bookings = backbone.database("booking").collection("bookings");
  const [oldTerms, oldBooking] = [
    await terms.find({ userId: { $in: [removed.id, revoked.id] } }).toArray(),
    await bookings.findOne({ _id: lost.id }),
  ];
  await fir.dismiss(removed);
  await act(max, "POST", `/residencies/${residencyId}/revoke`, { reason: "No." });
  await terms.deleteMany({ buildingIds: { $ne: fir.id } });
  await terms.insertMany(oldTerms);
  await bookings.replaceOne({ _id: lost.id }, { ...oldBooking, version: 5 });

  for (let run = 0; run < 2; run++) {
    await migrate(backbone, "iam", scheduleTermChecks);
    await migrate(backbone, "booking", scheduleLeftoverCheck);
    await rest.settled();
  }
  expect((await terms.distinct("userId")).sort()).toEqual([outsider.id, kept.id].sort());
  expect([(await getBooking(lost)).status, (await getBooking(held)).status]).toEqual([
    "cancelled",
    "confirmed",
  ]);
  // The product runs its migrations again after 30 seconds, and may then have asked about another test's deputy.
  const notices = (await listMails(/^Access was checked/)).filter(
    (body) => body.split("-")[0] in people,
  );
  expect(notices.sort()).toEqual([
    expect.stringMatching(/^outsider.* neither lives nor works/),
    expect.stringMatching(/^removed.* still had bookings/),
    expect.stringMatching(/^removed.* has now ended/),
    expect.stringMatching(/^revoked.* has now ended/),
  ]);
});
