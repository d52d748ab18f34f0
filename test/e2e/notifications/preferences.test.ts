/** Tests users' notification settings through the REST API: preferences, language, quiet hours, SMS and push. */

import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { setUpNotifications } from "../../support/fixtures/notifications.ts";
import { Browser } from "../../support/peers/push.ts";

const {
  found,
  clock,
  rest,
  broker,
  admin,
  resident,
  newResident,
  inbox,
  deliveries,
  report,
  noted,
  mailed,
  set,
} = await setUpNotifications();

describe("notifications", () => {
  describe("preferences", () => {
    it("preferences have defaults, are replaced as a whole by PUT, and reject a stale If-Match", async () => {
      const as = rest.as(resident);
      const first = await as.get("/notifications/preferences");
      expect(first.headers.get("etag")).toBe('"0"');
      expect(first.body).toMatchObject({
        version: 0,
        types: { tickets: { in_app: true, email: true, sms: false, push: true } },
        quietHours: null,
        digestAt: "18:00",
        addresses: {
          email: { address: resident.email, state: "ok" },
          sms: null,
          push: 0,
        },
      });
      expect(first.body.types).not.toHaveProperty("emergencies");
      const changed = await set(resident, {
        types: { tickets: { email: false } },
        quietHours: { from: "22:00", to: "07:00" },
      });
      expect(changed.body).toMatchObject({
        version: 1,
        types: { tickets: { email: false, in_app: true } },
      });
      const stale = await as.call(
        "PUT",
        "/notifications/preferences",
        {},
        { "if-match": '"0"' },
      );
      expect(stale).toMatchObject({ status: 412, body: { code: "VERSION_MISMATCH" } });
      const back = await set(resident, { digestAt: null });
      expect(back.body).toMatchObject({ version: 2, quietHours: null, digestAt: null });
      expect(back.body.types).toEqual(first.body.types);
    });

    it.each<[string, object, string]>([
      [
        "a time that is none",
        { quietHours: { from: "24:00", to: "07:00" } },
        "/quietHours",
      ],
      ["half of the quiet hours", { quietHours: { from: "22:00" } }, "/quietHours"],
      ["a digest at no time", { digestAt: "noon" }, "/digestAt"],
      [
        "a type that nobody can choose",
        { types: { emergencies: { email: false } } },
        "/types/emergencies",
      ],
      ["an unknown channel", { types: { tickets: { fax: true } } }, "/types/tickets/fax"],
      [
        "a choice that is none",
        { types: { tickets: { email: "no" } } },
        "/types/tickets/email",
      ],
    ])("rejects invalid preferences with 422: %s", async (_, body, path) => {
      const answer = await rest
        .as(resident)
        .call("PUT", "/notifications/preferences", body);
      expect(answer).toMatchObject({ status: 422, body: { code: "INVALID_INPUT" } });
      expect(
        answer.body.errors.some((one: { path: string }) => one.path.startsWith(path)),
      ).toBe(true);
    });

    it("a user gets no e-mail for a notification type whose e-mail channel they turned off", async () => {
      await set(resident, { types: { tickets: { email: false } } });
      await report(resident, "Quiet tap");
      await noted(resident, "received: Quiet tap");
      await set(resident, {});
      await report(resident, "Loud tap");
      await mailed(resident, "received: Loud tap");
      expect(
        (await deliveries(resident.email)).filter(({ subject }) =>
          subject.includes("Quiet tap"),
        ),
      ).toEqual([]);
    });
  });

  it("a notification and its e-mail are in the recipient's language, and the notification says what it is about", async () => {
    const olena = await newResident("Olena");
    await rest.ok(200, rest.as(olena).patch("/users/me", { locale: "uk" }));
    await rest.whenSettled(
      async () => (await inbox(olena)).some(({ title }) => title === "Вітаємо, Olena"),
      "Ukrainian",
    );
    const { body } = await report(olena, "Кран");
    const note = await noted(olena, "Заявку");
    expect(note).toMatchObject({
      type: "tickets",
      template: "ticket_created",
      subject: { type: "ticket", id: body.id },
    });
    expect((await mailed(olena, "Кран")).text).toContain(
      "Більше не отримувати таких листів",
    );
  });

  it("quiet hours delay e-mails until they end, but not in-app notifications or security e-mails", async () => {
    const quinn = await newResident("Quinn");
    const wall = Temporal.Now.plainTimeISO("Asia/Kathmandu");
    const at = (hours: number) =>
      wall.add({ hours }).toString({ smallestUnit: "minute" });
    await rest.ok(200, rest.as(quinn).patch("/users/me", { timeZone: "Asia/Kathmandu" }));
    await set(quinn, { quietHours: { from: at(-1), to: at(2) } });
    const moved = await broker.backbone
      .database("notifications")
      .collection<{ _id: string; timeZone: string }>("people");
    await rest.settled();
    expect((await moved.findOne({ _id: quinn.id }))?.timeZone).toBe("Asia/Kathmandu");
    await report(quinn, "Night tap");
    await noted(quinn, "Night tap");
    // Security e-mails, such as a password reset, ignore the quiet hours.
    await rest.ok(202, rest.post("/auth/forgot-password", { email: quinn.email }));
    await mailed(quinn, "Set a new password");
    expect(
      (await deliveries(quinn.email)).filter(({ subject }) =>
        subject.includes("Night tap"),
      ),
    ).toEqual([]);
    await clock.setAhead(2.1 * 3_600_000);
    await rest.renew(admin);
    await mailed(quinn, "Night tap");
  });

  describe("SMS and push", () => {
    it("a user who opted in gets an SMS, and their subscribed browser gets a push message", async () => {
      const mona = await newResident("Mona");
      const as = rest.as(mona);
      await rest.ok(200, as.patch("/users/me", { phone: "+4930555001" }));
      await set(mona, { types: { tickets: { sms: true, email: false } } });
      const browser = new Browser(`https://fcm.googleapis.com/fcm/send/${newId()}`);
      const subscription = {
        endpoint: browser.endpoint,
        expirationTime: null,
        keys: browser.keys,
      };
      const { body } = await rest.ok(201, as.post("/push-subscriptions", subscription));
      const renewed = { ...body, registeredAt: expect.any(String) };
      expect(
        (await rest.ok(201, as.post("/push-subscriptions", subscription))).body,
      ).toEqual(renewed);
      await rest.settled();
      expect((await as.get("/notifications/preferences")).body.addresses.sms?.state).toBe(
        "ok",
      );
      await report(mona, "Dripping");
      const sms = await found(
        "the text message",
        () => deliveries("+4930555001", "sms"),
        () => true,
      );
      expect(sms.text).toMatch(
        /^Ticket \d+ received: Dripping\. We have received your ticket/,
      );
      await found(
        "the push message",
        () => deliveries(browser.endpoint, "push"),
        ({ subject }) => /Dripping/.test(subject),
      );
      expect((await as.get("/push-subscriptions")).body.items).toEqual([renewed]);
      await rest.ok(204, as.delete(`/push-subscriptions/${body.id}`));
      expect(await as.delete(`/push-subscriptions/${body.id}`)).toMatchObject({
        status: 404,
      });
      expect((await as.get("/push-subscriptions/key")).body).toEqual({ publicKey: null });
    });

    it.each<[string, object, string]>([
      [
        "of an unknown host",
        { endpoint: "https://metadata.internal/push" },
        "PUSH_ENDPOINT_REFUSED",
      ],
      [
        "without TLS",
        { endpoint: "http://fcm.googleapis.com/x" },
        "PUSH_ENDPOINT_REFUSED",
      ],
      [
        "with a key off the curve",
        { keys: { p256dh: "A".repeat(87), auth: "B".repeat(22) } },
        "PUSH_KEYS_INVALID",
      ],
      [
        "with a secret of the wrong length",
        { keys: { p256dh: "", auth: "B".repeat(20) } },
        "PUSH_KEYS_INVALID",
      ],
      ["without keys", { keys: undefined }, "INVALID_INPUT"],
    ])("rejects a push subscription %s", async (_, wrong, code) => {
      const { endpoint, keys } = new Browser(
        `https://fcm.googleapis.com/fcm/send/${newId()}`,
      );
      const body = { endpoint, keys, ...wrong } as { keys?: { p256dh: string } };
      if (body.keys?.p256dh === "") body.keys.p256dh = keys.p256dh;
      expect(await rest.as(resident).post("/push-subscriptions", body)).toMatchObject({
        status: 422,
        body: { code },
      });
    });

    it("a browser's push subscription belongs to the last user who registered it, and a user's 11th replaces their oldest", async () => {
      const [first, second] = [await newResident("First"), await newResident("Second")];
      const subscription = () => {
        const { endpoint, keys } = new Browser(
          `https://fcm.googleapis.com/fcm/send/${newId()}`,
        );
        return { endpoint, keys };
      };
      const shared = subscription();
      const { body } = await rest.ok(
        201,
        rest.as(first).post("/push-subscriptions", shared),
      );
      const taken = await rest.ok(
        201,
        rest.as(second).post("/push-subscriptions", shared),
      );
      expect(taken.body.id).not.toBe(body.id);
      expect((await rest.as(first).get("/push-subscriptions")).body.items).toEqual([]);
      for (let n = 0; n < 10; n++)
        await rest.ok(201, rest.as(second).post("/push-subscriptions", subscription()));
      const { items } = (await rest.as(second).get("/push-subscriptions")).body;
      expect([
        items.length,
        items.some(({ id }: { id: string }) => id === taken.body.id),
      ]).toEqual([10, false]);
    });
  });
});
