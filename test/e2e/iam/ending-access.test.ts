/** Tests which ways into an account each event ends, and the e-mails that announce lasting changes. */
import { describe, expect, it } from "@jest/globals";
import { DAY_MS, newId } from "#backbone/basics";
import { attemptCounters } from "#shared/access/attempt-limits";
import { resetLogin } from "../../../services/iam/accounts/admin-commands.ts";
import { hashPassword } from "../../../services/iam/passwords/hash.ts";
import { loginLimits } from "../../../services/iam/sessions/limits.ts";
import { Authenticator } from "../../support/authenticator.ts";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { Browser } from "../../support/peers/push.ts";

const APP_URL = "https://app.example.com";
const NEW_PASSWORD = "several unusual words here";
const CHANGED = "Security notice about your login";
const { rest, broker, admin, manager, buildingId } = await setUp((defer) =>
  openHouse(
    defer,
    { APP_URL, RATE_LIMIT_AUTH_PER_MINUTE: 10_000 },
    { services: ["booking", "integrations", "billing", "analytics", "ops"] },
  ),
);
const iamStore = broker.backbone.store("iam", { actorId: "repl:test" });

async function listMails(email) {
  await rest.settled();
  return (await rest.as(admin).get(`/ops/deliveries?to=${encodeURIComponent(email)}`))
    .body.items;
}
/** Runs `step`, and returns the e-mails that it has caused to this address. */
async function catchMails(email, step) {
  const { length } = await listMails(email);
  await step();
  return (await listMails(email)).toReversed().slice(length);
}
const findToken = async (email, subject) =>
  decodeURIComponent(
    /#token=(\S+)/.exec(
      (await listMails(email)).find((mail) => subject.test(mail.subject)).text,
    )[1],
  );
const count = async (person, path) =>
  (await rest.ok(200, rest.as(person).get(path))).body.items.length;

async function addPasskey(person) {
  const as = rest.as(person);
  const { body } = await rest.ok(
    200,
    as.post("/users/me/passkeys/options", { currentPassword: person.password }),
  );
  const credential = new Authenticator("app.example.com", APP_URL).create(body.options);
  return (
    await rest.ok(201, as.post("/users/me/passkeys", { name: "Old phone", credential }))
  ).body;
}
const addKey = (person) =>
  rest.ok(
    201,
    rest.as(person).post("/api-keys", {
      name: "Accounting",
      buildingIds: [buildingId],
      scopes: ["buildings:read"],
    }),
  );
const addWebhook = (person) =>
  rest.ok(
    201,
    rest.as(person).post("/webhook-endpoints", {
      url: "https://hooks.example.com/in",
      buildingIds: [buildingId],
      eventTypes: ["ticket.assigned"],
    }),
  );
function subscribe(
  person,
  { endpoint, keys } = new Browser(`https://fcm.googleapis.com/fcm/send/${newId()}`),
) {
  return rest.ok(201, rest.as(person).post("/push-subscriptions", { endpoint, keys }));
}
const grant = (person, role) =>
  rest.ok(200, rest.as(admin).post(`/users/${person.id}/roles`, { role, buildingId }));

/** Creates a manager who has every way in, pending links, and a lockout at another IP address. */
async function equip(name) {
  const person = await rest.newPerson(admin, name);
  await grant(person, "manager");
  await rest.renew(person);
  await addPasskey(person);
  const { key } = (await addKey(person)).body;
  const webhook = (await addWebhook(person)).body;
  await subscribe(person);
  await rest.ok(201, rest.as(person).post("/calendar-feeds", {}));
  const newEmail = `new.${person.email}`;
  await rest.ok(
    202,
    rest
      .as(person)
      .post("/users/me/email", { email: newEmail, currentPassword: person.password }),
  );
  await rest.ok(202, rest.post("/auth/forgot-password", { email: person.email }));
  const [lockout] = loginLimits(person.email, "192.0.2.1");
  await attemptCounters(iamStore.db).insertOne(
    { _id: lockout.key, count: lockout.max, until: new Date(Date.now() + DAY_MS) },
    { writeConcern: { w: "majority" } },
  );
  const tokens = {
    reset: await findToken(person.email, /new password/),
    old: await findToken(person.email, /Change your/),
    new: await findToken(newEmail, /Confirm/),
  };
  return { ...person, key, webhook, newEmail, tokens, lockout };
}

async function listEnded(person) {
  const self = await rest.login(person.email, person.password);
  // A weak password shows whether the link is still valid, without using the link up.
  const reset = await rest.post("/auth/reset-password", {
    token: person.tokens.reset,
    password: "password1234",
  });
  const webhook = await rest.as(self).get(`/webhook-endpoints/${person.webhook.id}`);
  const isEnded = {
    sessions: (await rest.as(person).get("/users/me")).status === 401,
    refresh:
      (await rest.post("/auth/refresh", { refreshToken: person.refreshToken })).status ===
      401,
    push: (await count(self, "/push-subscriptions")) === 0,
    resetLink: reset.body.code === "RESET_TOKEN_INVALID",
    addressLink:
      (await rest.as(self).post("/auth/confirm-email", { token: person.tokens.new }))
        .status !== 200,
    passkeys: (await count(self, "/users/me/passkeys")) === 0,
    key:
      (await rest.as({ token: person.key }).get(`/buildings/${buildingId}`)).status !==
      200,
    webhook: webhook.body.status !== "active",
    feed: (await count(self, "/calendar-feeds")) === 0,
    lockout:
      (await attemptCounters(iamStore.db).findOne({ _id: person.lockout.key })) === null,
  };
  return Object.keys(isEnded).filter((name) => isEnded[name]);
}

const SESSIONS = ["sessions", "refresh"];
const LINKS = ["resetLink", "addressLink"];
const INTEGRATIONS = [
  "API keys: Accounting",
  "Webhooks: hooks.example.com",
  "Calendar feeds: 1",
];
const EVENTS = [
  {
    event: "a changed password",
    ends: [...SESSIONS, "push", ...LINKS],
    names: [],
    async run(person) {
      await rest.ok(
        204,
        rest.as(person).post("/auth/change-password", {
          currentPassword: person.password,
          newPassword: NEW_PASSWORD,
        }),
      );
      person.password = NEW_PASSWORD;
    },
  },
  {
    event: "a password reset by e-mail",
    ends: [...SESSIONS, "push", ...LINKS, "lockout"],
    names: ["Passkeys: Old phone", ...INTEGRATIONS],
    async run(person) {
      await rest.ok(
        204,
        rest.post("/auth/reset-password", {
          token: person.tokens.reset,
          password: NEW_PASSWORD,
        }),
      );
      person.password = NEW_PASSWORD;
    },
  },
  {
    event: "`admin --reset`",
    ends: [...SESSIONS, "push", ...LINKS, "passkeys", "lockout"],
    names: INTEGRATIONS,
    async run(person) {
      const credentials = {
        email: person.email,
        passwordHash: await hashPassword(NEW_PASSWORD),
      };
      await iamStore.inTransaction((tx) => resetLogin(tx, credentials));
      // The command runs in another process, so a node notices it only when its cache has expired.
      await broker.broadcast("iam.session.changed", { userId: person.id });
      person.password = NEW_PASSWORD;
    },
  },
  {
    event: "an administrator's reset of the second factor",
    ends: [...SESSIONS, "push", "passkeys"],
    names: INTEGRATIONS,
    run: ({ id }) =>
      rest.ok(204, rest.as(admin).post(`/users/${id}/second-factor/reset`)),
  },
  {
    event: "logging out everywhere",
    ends: [...SESSIONS, "push"],
    names: [],
    run: (person) => rest.ok(204, rest.as(person).post("/auth/logout-all")),
  },
  {
    event: "an administrator's logout of the user",
    ends: [...SESSIONS, "push"],
    names: [],
    run: ({ id }) => rest.ok(204, rest.as(admin).post(`/users/${id}/logout-all`)),
  },
  {
    event: "a changed address",
    ends: LINKS,
    async run(person) {
      for (const token of [person.tokens.old, person.tokens.new])
        await rest.ok(200, rest.as(person).post("/auth/confirm-email", { token }));
      person.email = person.newEmail;
    },
  },
  { event: "a changed role", ends: SESSIONS, run: (person) => grant(person, "staff") },
];

describe("what an event ends", () => {
  it.each(EVENTS)("$event ends $ends, and nothing else", async (row) => {
    const person = await equip(`Mara-${EVENTS.indexOf(row)}`);
    const mails = await catchMails(person.email, () => row.run(person));
    expect(await listEnded(person)).toEqual(row.ends);
    expect(mails.map(({ subject }) => subject)).toEqual(row.names ? [CHANGED] : []);
    for (const { text } of mails) {
      expect(text).toContain("Push notifications are now off");
      expect(text).toContain(`${APP_URL}/settings/security`);
      expect(text.match(/(?<=^\* ).*/gm) ?? []).toEqual(row.names);
    }
  });

  it.each([
    ["logging out", (phone) => rest.ok(204, rest.as(phone).post("/auth/logout"))],
    [
      "removing a session",
      async (phone) => {
        const [{ id }] = (await rest.as(phone).get("/users/me/sessions")).body.items;
        await rest.ok(204, rest.as(phone).delete(`/users/me/sessions/${id}`));
      },
    ],
    [
      "reusing a refresh token",
      async ({ refreshToken }) => {
        const refresh = (refreshToken) => rest.post("/auth/refresh", { refreshToken });
        await refresh((await refresh(refreshToken)).body.refreshToken);
        await rest.ok(401, refresh(refreshToken));
      },
    ],
  ])("%s ends only the push subscription of that device", async (_, end) => {
    const uma = await rest.newPerson(admin, `Uma-${newId()}`);
    const { body: own } = await subscribe(uma);
    const phone = await rest.login(uma.email, uma.password);
    await subscribe(phone);
    expect(await catchMails(uma.email, () => end(phone))).toEqual([]);
    expect((await rest.as(uma).get("/push-subscriptions")).body.items).toEqual([own]);
  });

  it("a subscription that is registered again before notifications has seen the logout stays, and no e-mail is sent", async () => {
    const ann = await rest.newPerson(admin, "Ann");
    const browser = new Browser(`https://fcm.googleapis.com/fcm/send/${newId()}`);
    await subscribe(ann, browser);
    const mails = await catchMails(ann.email, async () => {
      await rest.ok(
        200,
        rest
          .as(admin)
          .post("/ops/pauses", { service: "notifications", reason: "A test" }),
      );
      await rest.ok(204, rest.as(ann).post("/auth/logout-all"));
      await rest.renew(ann);
      await subscribe(ann, browser);
      await rest.ok(
        200,
        rest.as(admin).post("/ops/pauses/resume", { service: "notifications" }),
      );
    });
    expect([await count(ann, "/push-subscriptions"), mails]).toEqual([1, []]);
  });
});

describe("announcing lasting changes", () => {
  const expectOneMail = async (email, text, step) =>
    expect(await catchMails(email, step)).toMatchObject([
      { subject: CHANGED, text: expect.stringContaining(text) },
    ]);

  it("the owner gets one e-mail for a passkey, its removal, an API key, a webhook and its new URL", async () => {
    const [{ email }, as] = [manager, rest.as(manager)];
    let id = "";
    await expectOneMail(email, "A passkey was added", async () => {
      ({ id } = await addPasskey(manager));
    });
    await expectOneMail(email, "A passkey was removed", () =>
      as.delete(`/users/me/passkeys/${id}`),
    );
    await expectOneMail(email, "An API key was created", () => addKey(manager));
    await expectOneMail(email, "A webhook was set up", async () => {
      ({ id } = (await addWebhook(manager)).body);
    });
    const move = () =>
      rest.ok(
        200,
        as.patch(`/webhook-endpoints/${id}`, { url: "https://hooks.example.org/in" }),
      );
    await expectOneMail(email, "its address was changed", move);
    expect(await catchMails(email, move)).toEqual([]);
  });

  it("the former address is told when an administrator's change of the address takes effect", async () => {
    const [bea, email] = [await rest.newPerson(admin, "Bea"), "bea@example.org"];
    await rest.ok(202, rest.as(admin).post(`/users/${bea.id}/email`, { email }));
    const token = await findToken(email, /Confirm/);
    await expectOneMail(bea.email, "a different e-mail address", () =>
      rest.ok(200, rest.post("/auth/confirm-email", { token })),
    );
    expect(await listMails(email)).toHaveLength(1);
  });

  it("no e-mail to an unproven address has the registered name, and a first password is not announced", async () => {
    const [mistyped, email] = ["olag@example.com", "olga@example.com"];
    const { body } = await rest.ok(
      201,
      rest.post("/auth/register", { email: mistyped, displayName: "Pay at once" }),
    );
    await rest.ok(202, rest.post("/auth/forgot-password", { email: mistyped }));
    await rest.settled();
    await rest.ok(202, rest.as(admin).post(`/users/${body.id}/email`, { email }));
    await rest.ok(
      200,
      rest.post("/auth/confirm-email", { token: await findToken(email, /Confirm/) }),
    );
    const token = await findToken(email, /Choose your password/);
    await rest.ok(
      204,
      rest.post("/auth/reset-password", { token, password: NEW_PASSWORD }),
    );
    await rest.login(email, NEW_PASSWORD);
    const mails = [...(await listMails(mistyped)), ...(await listMails(email))];
    expect(mails).toHaveLength(4);
    expect(JSON.stringify(mails)).not.toContain("Pay at once");
  });
});

describe("a changed IBAN", () => {
  const [FIRST, SECOND] = ["DE89370400440532013000", "DE02120300000000202051"];
  const listAudit = async (eventType) =>
    (await rest.as(manager).get(`/buildings/${buildingId}/audit`)).body.items.filter(
      (entry) => entry.action === eventType,
    );
  const BOTH_ENDINGS = [
    { text: expect.stringContaining("ends in 2051. The previous one ended in 3000.") },
  ];

  it("of a building is mailed to its other managers too and audited, unless it only has other spaces", async () => {
    const colleague = await rest.newPerson(admin, "Cleo");
    await grant(colleague, "manager");
    const set = (iban) =>
      rest.ok(200, rest.as(manager).patch(`/buildings/${buildingId}/billing`, { iban }));
    await set(FIRST);
    expect(
      await catchMails(colleague.email, () => set("DE89 3704 0044 0532 0130 00")),
    ).toEqual([]);
    expect(await catchMails(colleague.email, () => set(SECOND))).toMatchObject(
      BOTH_ENDINGS,
    );
    expect((await listMails(manager.email))[0].subject).toBe(
      "The bank account of Lime has changed",
    );
    expect((await listMails(colleague.email))[0]).toMatchObject({
      subject: expect.stringMatching(/^\S.* has changed the bank account of Lime$/),
      text: expect.not.stringContaining("your password"),
    });
    expect(await listAudit("bank_account.changed")).toMatchObject([
      { actorId: manager.id, detail: { before: "3000", after: "2051" } },
      { detail: { before: null, after: "3000" } },
    ]);
  });

  it("of a provider is mailed to the provider and audited, unless only the holder changes", async () => {
    const paul = await rest.newPerson(admin, "Paul");
    await grant(paul, "provider");
    await rest.renew(paul);
    const set = (iban, holder) =>
      rest.ok(200, rest.as(paul).call("PUT", "/payout-account", { iban, holder }));
    await set(FIRST, "Paul");
    expect(await catchMails(paul.email, () => set(FIRST, "Paul Berg"))).toEqual([]);
    expect(await catchMails(paul.email, () => set(SECOND, "Paul"))).toMatchObject(
      BOTH_ENDINGS,
    );
    expect(await listAudit("books.corrected")).toMatchObject(
      Array(2).fill({ actorId: paul.id, detail: { step: "payout_account_changed" } }),
    );
  });
});
