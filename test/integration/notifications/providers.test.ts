/**
 * Tests provider failures that are not the recipient's fault, SMS that Twilio has queued, and restoring disabled
 * addresses.
 */
import { describe, expect, it } from "@jest/globals";
import { DAY_MS, HOUR_MS, MINUTE_MS, newId } from "#backbone/basics";
import { createTestClock } from "#harness/clock";
import type { FakeUser } from "#harness/crowd";
import { setUpDelivery } from "../../support/fixtures/delivery.ts";
import type { Sms, SmsOutcome } from "../../support/peers/twilio.ts";

const clock = createTestClock();
const { smtp, twilio, broker, ask, someone, assign, told, factsOf } =
  await setUpDelivery(clock);
const countedMetrics: unknown[] = [];
broker.backbone.metrics.increment = (name, labels) =>
  void countedMetrics.push([name, labels]);

/** Advances the clock by `ms`, and returns the notification's status, followed by the reason if it has failed. */
async function statusAfter(ms: number, event: string, channel: string): Promise<string> {
  await clock.advance(ms);
  const doc = await told(event, channel);
  const reason = (await factsOf(doc?._id ?? ""))[0]?.[2];
  return [doc?.status, reason].filter(Boolean).join(" ");
}
const loadAddressState = async (person: FakeUser, channel: string): Promise<string> =>
  (await ask(person, "getPreferences")).addresses[channel].state;
const expectCounted = (channel: string, outcome: string): void =>
  expect(countedMetrics).toContainEqual(["channel.attempts.total", { channel, outcome }]);

describe("a mail server that refuses to relay", () => {
  const refuse = () => ({ code: 550, text: "relay not permitted" });

  it("the e-mail stays queued, and is sent once the server relays again", async () => {
    const person = await someone();
    smtp.onRecipient = refuse;
    const event = await assign(person);
    expect(await statusAfter(MINUTE_MS, event, "email")).toBe("queued");
    expectCounted("email", "outage");
    smtp.onRecipient = () => undefined;
    expect(await statusAfter(HOUR_MS, event, "email")).toBe("sent");
    expect(smtp.to(person.email)).toHaveLength(1);
    expectCounted("email", "sent");
  });

  it("the e-mail fails after a day, and the address stays enabled", async () => {
    const person = await someone();
    smtp.onRecipient = refuse;
    const event = await assign(person);
    expect(await statusAfter(DAY_MS, event, "email")).toBe("failed CHANNEL_AWAY");
    expect(await loadAddressState(person, "email")).toBe("ok");
    smtp.onRecipient = () => undefined;
  });
});

describe("disabled addresses", () => {
  const roles = [{ role: "admin", buildingId: null }];
  const actor = { userId: newId(), sessionId: "test", roles, memberships: [] };
  const call = (action: string, params: object): Promise<unknown> =>
    broker.call(
      `notifications.${action}DisabledAddresses`,
      { channel: "email", ...params },
      { meta: { actor } },
    );

  it("an administrator can list disabled addresses, and re-enable one of them or all that were disabled since a given time", async () => {
    smtp.onRecipient = () => ({ code: 550, text: "5.1.1 No such user" });
    const [early, late] = [await someone(), await someone()];
    await statusAfter(HOUR_MS, await assign(early), "email");
    const since = clock().toISOString();
    await statusAfter(0, await assign(late), "email");
    smtp.onRecipient = () => undefined;
    expect(await call("list", { since })).toMatchObject({
      items: [{ userId: late.id, address: late.email, reason: "ADDRESS_DEAD" }],
    });
    expect(await call("restore", { since })).toEqual({ restored: 1 });
    expect(await loadAddressState(early, "email")).toBe("dead");
    expect(await call("restore", { userId: late.id })).toEqual({ restored: 0 });
    expect(await call("restore", { userId: early.id })).toEqual({ restored: 1 });
    expect(await statusAfter(0, await assign(early), "email")).toBe("sent");
  });
});

describe("SMS delivery status", () => {
  let numbers = 0;
  async function assignWithSms(...responses: SmsOutcome[]) {
    const phone = `+4915100000${100 + numbers++}`;
    const person = await someone({ phone });
    const types = { tickets: { email: false, push: false, sms: true } };
    await ask(person, "putPreferences", { types });
    twilio.plan(phone, ...responses);
    const event = await assign(person);
    return {
      person,
      taken: () => twilio.taken.filter(({ to }) => to === phone),
      statusAfter: (ms: number) => statusAfter(ms, event, "sms"),
    };
  }

  it("an SMS stays queued until Twilio reports it as delivered", async () => {
    const sms = await assignWithSms({ status: "queued" });
    expect(await sms.statusAfter(2 * HOUR_MS)).toBe("queued");
    (sms.taken()[0] as Sms).status = "delivered";
    expect(await sms.statusAfter(5 * MINUTE_MS)).toBe("sent");
    expect(sms.taken()).toHaveLength(1);
  });

  it("an SMS counts as sent if the carrier has accepted it and reports nothing for an hour", async () => {
    const sms = await assignWithSms({ status: "sent" });
    expect(await sms.statusAfter(MINUTE_MS)).toBe("queued");
    expect(await sms.statusAfter(HOUR_MS)).toBe("sent");
  });

  it.each([
    ["undelivered", 30003, "failed REFUSED", "ok"],
    ["failed", 21610, "failed ADDRESS_DEAD", "dead"],
  ])(
    "an SMS fails permanently if Twilio reports %s with the error %s",
    async (status, error_code, end, state) => {
      const sms = await assignWithSms({ status, error_code });
      expect(await sms.statusAfter(MINUTE_MS)).toBe(end);
      expect(await loadAddressState(sms.person, "sms")).toBe(state);
    },
  );

  it.each([
    ["undelivered", "which Twilio bills, twice", "failed CHANNEL_AWAY", 3],
    ["failed", "until it arrives", "sent", 5],
  ])("an SMS is resent after the status %s, %s", async (status, _, end, count) => {
    const sms = await assignWithSms(...Array(4).fill({ status, error_code: 30008 }));
    for (let step = 0; step < 10; step++) await clock.advance(HOUR_MS);
    expect(await sms.statusAfter(MINUTE_MS)).toBe(end);
    expect(sms.taken()).toHaveLength(count);
  });

  it("an SMS is resent after immediate or delayed errors about our sender number", async () => {
    const sms = await assignWithSms("sender", { status: "failed", error_code: 21704 });
    for (let step = 0; step < 3; step++) await clock.advance(MINUTE_MS);
    expect(await sms.statusAfter(MINUTE_MS)).toBe("sent");
    expect(sms.taken().map(({ status }) => status)).toEqual(["failed", "delivered"]);
    expectCounted("sms", "outage");
  });

  it.each([{ status: "queued" }, { status: "failed", error_code: 30002 }])(
    "an SMS fails permanently after a day with the status %j",
    async (response) => {
      const sms = await assignWithSms(...Array.from({ length: 20 }, () => response));
      await sms.statusAfter(DAY_MS + MINUTE_MS);
      expect(await sms.statusAfter(MINUTE_MS)).toBe("failed CHANNEL_AWAY");
    },
  );

  it("an SMS fails permanently if Twilio can't find it for a day", async () => {
    const sms = await assignWithSms({ status: "queued" });
    await sms.statusAfter(0);
    twilio.taken.length = 0;
    expect(await sms.statusAfter(HOUR_MS)).toBe("queued");
    expect(await sms.statusAfter(DAY_MS)).toBe("failed CHANNEL_AWAY");
  });
});
