/**
 * Tests who gets notifications, through the REST API: unsubscribing, broadcasts, internal comments and account
 * deletion.
 */

import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { SECOND_ERASURE_DELAY_MS } from "#backbone/support";
import { publishMoveIns, publishNewUsers } from "#harness/crowd";
import type { Person } from "#harness/product";
import { waitFor } from "#harness/waits";
import {
  type Delivery,
  setUpNotifications,
} from "../../support/fixtures/notifications.ts";
import { newStaff } from "../../support/fixtures/product.ts";
import { Browser } from "../../support/peers/push.ts";

const {
  found,
  clock,
  rest,
  broker,
  admin,
  buildingId,
  manager,
  resident,
  newResident,
  inbox,
  deliveries,
  report,
  noted,
  mailed,
  set,
} = await setUpNotifications();

describe("unsubscribe link", () => {
  const getUnsubscribeLink = async (person: Person, subject: string): Promise<URL> =>
    new URL((await mailed(person, subject)).unsubscribeUrl as string);
  const wantsMail = async (person: Person): Promise<boolean> =>
    (await rest.as(person).get("/notifications/preferences")).body.types.tickets.email;

  it("a GET shows a form and changes nothing, while a POST, including one-click, unsubscribes", async () => {
    const uma = await newResident("Uma");
    await report(uma, "Ending tap");
    const { pathname, search } = await getUnsubscribeLink(uma, "Ending tap");
    const path = `${pathname.slice("/api/v1".length)}${search}`;
    const page = await rest.get(path);
    expect(page).toMatchObject({
      status: 200,
      body: expect.stringContaining('<form method="post"'),
    });
    expect(page.headers.get("content-type")).toBe("text/html; charset=utf-8");
    expect(page.headers.get("content-security-policy")).toContain("form-action 'self'");
    await rest.call("HEAD", path);
    expect(await wantsMail(uma)).toBe(true);
    const form = { "content-type": "application/x-www-form-urlencoded" };
    const done = await rest.call("POST", path, "List-Unsubscribe=One-Click", form);
    expect(done).toMatchObject({
      status: 200,
      body: expect.stringContaining("no more e-mails about tickets"),
    });
    expect(await wantsMail(uma)).toBe(false);
    await set(uma, {});
    const multipart = { "content-type": "multipart/form-data; boundary=b" };
    const body =
      '--b\r\nContent-Disposition: form-data; name="List-Unsubscribe"\r\n\r\nOne-Click\r\n--b--\r\n';
    expect((await rest.call("POST", path, body, multipart)).status).toBe(200);
    expect(await wantsMail(uma)).toBe(false);
    // The other preferences are unchanged.
    const { types } = (await rest.as(uma).get("/notifications/preferences")).body;
    expect([types.tickets.in_app, types.bookings.email]).toEqual([true, true]);
    await report(uma, "Silent tap");
    await noted(uma, "Silent tap");
    await report(resident, "Other tap");
    await mailed(resident, "Other tap");
    expect(
      (await deliveries(uma.email)).some(({ subject }) => subject.includes("Silent tap")),
    ).toBe(false);
  });

  it("an unsubscribe token altered to name another user is rejected, and security e-mails have no unsubscribe link", async () => {
    await report(resident, "Loud tap");
    const { searchParams } = await getUnsubscribeLink(resident, "Loud tap");
    const token = (searchParams.get("token") as string).replace(resident.id, manager.id);
    for (const method of ["GET", "POST"])
      expect(
        await rest.call(method, `/notifications/unsubscribe?token=${token}`),
      ).toMatchObject({
        status: 422,
        body: { code: "UNSUBSCRIBE_TOKEN_INVALID" },
      });
    const security = await mailed(resident, "Verify your e-mail");
    expect(security.unsubscribeUrl).toBeNull();
  });
});

describe("broadcasts in a building", () => {
  const post = (by: Person, kind: string, title: string, more: object = {}) =>
    rest.ok(
      201,
      rest.as(by).post("/posts", {
        buildingId,
        kind,
        title,
        body: "Please close your taps.",
        ...more,
      }),
    );

  it("an announcement to a unit notifies only its residents, and e-mails about posts wait for the digest", async () => {
    const unit = await rest.ok(
      201,
      rest.as(manager).post(`/buildings/${buildingId}/units`, { name: "B7", floor: 2 }),
    );
    const upstairs = await rest.newPerson(admin, "Upstairs");
    await rest.moveIn(upstairs, manager, unit.body.id);
    await rest.renew(upstairs);
    await noted(upstairs, "Welcome to Lime");
    await post(manager, "announcement", "Your balcony", {
      audience: { type: "unit", unitIds: [unit.body.id] },
    });
    // An announcement's e-mail is delayed by 15 seconds, so that the manager can undo it.
    await clock.advance(15_000);
    await mailed(upstairs, "Your balcony");
    const reader = manager;
    await post(upstairs, "post", "Who lends a drill?");
    // Waits before writing the second post, because each post is broadcast by a separate job and jobs run in any order.
    await noted(reader, "Who lends a drill?");
    await post(upstairs, "post", "And a ladder?");
    await noted(reader, "And a ladder?");
    expect(
      (await inbox(resident)).some(({ title }) => title.includes("Your balcony")),
    ).toBe(false);
    expect(
      (await deliveries(reader.email)).some(({ subject }) =>
        /drill|updates/.test(subject),
      ),
    ).toBe(false);
    await clock.setAhead(25 * 3_600_000);
    await rest.renew(admin);
    const digest = await mailed(reader, "2 updates");
    expect(digest.text).toMatch(
      /Who lends a drill\?[\s\S]*And a ladder\?[\s\S]*Unsubscribe from e-mails like this/,
    );
  });

  it("an emergency reaches each member once in-app, by e-mail and SMS, but not its author or outsiders", async () => {
    const gone = await newResident("Gone");
    await rest.moveOut(gone);
    const staff = await newStaff(rest, admin, "Staff", buildingId);
    const elsewhere = await rest.newBuilding(admin, "Oak");
    const crowd = await publishNewUsers(broker, 230, { phone: "+4930777000" });
    await publishMoveIns(broker, crowd, buildingId);
    await set(resident, {
      types: Object.fromEntries(
        ["posts", "announcements"].map((type) => [type, { in_app: false }]),
      ),
    });
    const db = broker.backbone.database("notifications");
    await post(manager, "emergency", "Burst pipe");
    await noted(resident, "EMERGENCY: Burst pipe");
    const emergencies = (filter: object) =>
      db
        .collection("notifications")
        .find({ template: "emergency", ...filter })
        .toArray();
    await waitFor(
      async () =>
        (await emergencies({ channel: "email", status: "sent" })).length >=
        crowd.length + 2,
      {
        message: "all e-mails",
      },
    );
    const inApp = await emergencies({ channel: "in_app" });
    const people = inApp.map(({ userId }) => userId).sort();
    expect(new Set(people).size).toBe(people.length);
    expect(people).toEqual(
      expect.arrayContaining([resident.id, staff.id, ...crowd.map(({ id }) => id)]),
    );
    for (const { id } of [manager, gone, elsewhere.manager])
      expect(people).not.toContain(id);
    const keys = (await emergencies({})).map(({ key }) => key);
    expect(new Set(keys).size).toBe(keys.length);
    await waitFor(
      async () =>
        (await emergencies({ channel: "sms", status: "sent" })).length >= crowd.length,
      {
        message: "all text messages",
      },
    );
  });
});

it("an internal ticket comment notifies nobody, while a public one notifies the reporter or the staff", async () => {
  const { body: ticket } = await report(resident, "Commented tap");
  await rest.ok(
    200,
    rest.as(manager).post(`/tickets/${ticket.id}/assign`, { assigneeId: manager.id }),
  );
  const comment = (by: Person, visibility: string) =>
    rest.ok(
      201,
      rest.as(by).post(`/tickets/${ticket.id}/comments`, {
        body: `A ${visibility} word.`,
        visibility,
      }),
    );
  await comment(manager, "internal");
  await comment(manager, "public");
  const about = (person: Person) => async () =>
    (await inbox(person)).filter(
      ({ template, subject }) =>
        template === "ticket_commented" && subject?.id === ticket.id,
    );
  await found("the public one", about(resident), () => true);
  await comment(resident, "public");
  await found("the answer", about(manager), () => true);
  expect([(await about(resident)()).length, (await about(manager)()).length]).toEqual([
    1, 1,
  ]);
});

it("deleting an account erases the user's notification data, and removes their name from other users' notifications", async () => {
  const zoe = await newResident("Zoeleaves");
  const as = rest.as(zoe);
  await rest.ok(200, as.patch("/users/me", { phone: "+4930555999" }));
  await set(zoe, { types: { tickets: { sms: true } } });
  const { endpoint, keys } = new Browser(
    `https://fcm.googleapis.com/fcm/send/${newId()}`,
  );
  await rest.ok(201, as.post("/push-subscriptions", { endpoint, keys }));
  await waitFor(
    async () => (await as.get("/notifications/preferences")).body.addresses.sms !== null,
    {
      message: "the number",
    },
  );
  await report(zoe, "Zoeleaves tap");
  await found(
    "the text message",
    () => deliveries("+4930555999", "sms"),
    () => true,
  );
  await found(
    "the push message",
    () => deliveries(endpoint, "push"),
    () => true,
  );
  const written = await rest.ok(
    201,
    rest
      .as(resident)
      .post("/posts", { buildingId, title: "A cake", body: "In the yard." }),
  );
  await rest.ok(201, as.post(`/posts/${written.body.id}/comments`, { body: "Lovely!" }));
  await noted(resident, "Zoeleaves commented on");
  const exported = (await rest.ok(200, as.get("/users/me/export"))).body.services
    .notifications;
  expect(
    exported.pushSubscriptions.map((one: { endpoint: string }) => one.endpoint),
  ).toEqual([endpoint]);
  expect(exported.preferences.types.tickets.sms).toBe(true);
  expect(exported.deliveries.map((one: Delivery) => one.channel)).toEqual(
    expect.arrayContaining(["email", "sms", "push"]),
  );
  expect(exported.notifications.length).toBeGreaterThan(1);
  await rest.ok(204, as.delete("/users/me"));
  await noted(resident, "A former resident commented on");
  // Without a mail server, the last e-mail is stored until the second erasure.
  await clock.advance(SECOND_ERASURE_DELAY_MS + 1_000);
  const db = broker.backbone.database("notifications");
  const collections = [
    "people",
    "preferences",
    "push_subscriptions",
    "notifications",
    "deliveries",
    "residents",
    "roles",
    "jobs",
  ];
  const left = await Promise.all(
    collections.map(async (name) => {
      const text = JSON.stringify(await db.collection(name).find().toArray());
      return [
        name,
        /Zoeleaves|4930555999/i.test(text.replaceAll(/Zoeleaves tap/g, "")) ||
          text.includes(endpoint),
      ];
    }),
  );
  expect(left.filter(([, found]) => found)).toEqual([]);
});
