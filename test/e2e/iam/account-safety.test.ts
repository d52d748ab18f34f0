/**
 * Tests what limits the damage of a stolen password or session: second factors, sessions, passkeys and e-mail changes.
 */

import { describe, expect, it } from "@jest/globals";
import { ADMIN, type ApiResponse, type Person } from "#harness/product";
import { Authenticator } from "../../support/authenticator.ts";
import { setUpAccountSafety } from "../../support/fixtures/account-safety.ts";

const { clock, world, rest, admin, codeOf, enrol, linkTo } = await setUpAccountSafety();

const MINUTE_MS = 60_000;

describe("mandatory second factor for managers", () => {
  it("an administrator gets 403 until they enrol a second factor, and then needs it to log in", async () => {
    const as = rest.as(admin);
    expect((await as.get("/users")).status).toBe(403);
    expect((await as.get("/users/me/second-factor")).body).toMatchObject({
      enabled: false,
      required: true,
    });
    await enrol(admin);
    expect((await as.get("/users")).status).toBe(200);
    const login = await rest.post("/auth/login", ADMIN);
    expect([login.status, login.body.code]).toEqual([401, "SECOND_FACTOR_NEEDED"]);
  });

  it("a manager gets 403 until they enrol a second factor", async () => {
    const mona = await rest.newPerson(admin, "Mona");
    const house = { name: "Lime", address: "1 Lime Street", timeZone: "Europe/Berlin" };
    const { body } = await rest.ok(201, rest.as(admin).post("/buildings", house));
    const role = { role: "manager", buildingId: body.id };
    await rest.ok(200, rest.as(admin).post(`/users/${mona.id}/roles`, role));
    await rest.renew(mona);
    const addUnit = () =>
      rest.as(mona).post(`/buildings/${body.id}/units`, { name: "A1" });
    expect((await addUnit()).status).toBe(403);
    expect((await rest.as(mona).get("/users/me/second-factor")).body).toMatchObject({
      enabled: false,
      required: true,
    });
    await enrol(mona);
    expect((await addUnit()).status).toBe(201);
  });

  it("after an enrolment, only sessions that have given more than a password have the role", async () => {
    const { id, email, password } = await rest.newPerson(admin, "Nina");
    await rest.ok(200, rest.as(admin).post(`/users/${id}/roles`, { role: "admin" }));
    const logIn = () => rest.login(email, password);
    const [intruder, owner] = [await logIn(), await logIn()];
    const phone = new Authenticator("app.example.com", "https://app.example.com");
    const { body } = await rest
      .as(owner)
      .post("/users/me/passkeys/options", { currentPassword: password });
    await rest.ok(
      201,
      rest.as(owner).post("/users/me/passkeys", {
        name: "Phone",
        credential: phone.create(body.options),
      }),
    );
    const credential = phone.get((await rest.post("/auth/passkey/options")).body.options);
    const byPasskey = await rest.post("/auth/passkey/login", { credential });
    const { recoveryCodes } = await enrol(owner);
    const byCode = await rest.post("/auth/login", {
      email,
      password,
      code: recoveryCodes[0],
    });
    const tokens = [
      intruder.token,
      owner.token,
      byPasskey.body.accessToken,
      byCode.body.accessToken,
    ];
    const responses = await Promise.all(
      tokens.map((token) => rest.as({ token }).get("/users")),
    );
    expect(responses.map(({ status }) => status)).toEqual([403, 200, 200, 200]);
    expect((await rest.as(intruder).get("/users/me")).status).toBe(200);
  });
});

describe("second factor", () => {
  const login = (person: Person, code?: string): Promise<ApiResponse> =>
    rest.post("/auth/login", {
      email: person.email,
      password: person.password,
      ...(code && { code }),
    });

  it("accepts each one-time code and each recovery code only once, even in concurrent logins", async () => {
    const ann = await rest.newPerson(admin, "Ann");
    const { secret, usedCode, recoveryCodes } = await enrol(ann);
    // The code that was used to enable the second factor can't be used again.
    expect((await login(ann, usedCode)).body.code).toBe("SECOND_FACTOR_WRONG");
    await clock.advance(MINUTE_MS);
    const code = await codeOf(secret);
    const both = await Promise.all([login(ann, code), login(ann, code)]);
    expect(both.map(({ status }) => status).sort()).toEqual([200, 401]);
    const [first = ""] = recoveryCodes;
    expect(recoveryCodes).toHaveLength(10);
    expect((await login(ann, first.toLowerCase())).status).toBe(200);
    expect((await login(ann, first)).status).toBe(401);
    expect((await rest.as(ann).get("/users/me/second-factor")).body).toMatchObject({
      enabled: true,
      required: false,
      recoveryCodesLeft: 9,
    });
  });

  it("new recovery codes are announced by e-mail", async () => {
    const otto = await rest.newPerson(admin, "Otto");
    const { recoveryCodes } = await enrol(otto);
    await rest.settled();
    const body = { currentPassword: otto.password, code: recoveryCodes[0] };
    await rest.ok(
      200,
      rest.as(otto).post("/users/me/second-factor/recovery-codes", body),
    );
    await rest.settled();
    const [mail] = (await rest.as(admin).get(`/ops/deliveries?to=${otto.email}`)).body
      .items;
    expect(mail.text).toContain("New recovery codes were created.");
  });

  it("five wrong codes block the login, and the secret and recovery codes are not stored in plain text", async () => {
    const bob = await rest.newPerson(admin, "Bob");
    const { secret, recoveryCodes } = await enrol(bob);
    const users = world.client
      .db(`${world.env.DB_PREFIX}_iam`)
      .collection<{ _id: string }>("users");
    const stored = JSON.stringify(await users.findOne({ _id: bob.id }));
    for (const text of [secret, ...recoveryCodes]) expect(stored).not.toContain(text);
    const answers: ApiResponse[] = [];
    for (let n = 0; n < 6; n++) answers.push(await login(bob, `00000${n}`));
    expect(answers.map(({ status }) => status)).toEqual([401, 401, 401, 401, 401, 429]);
    await clock.advance(MINUTE_MS);
    expect((await login(bob, await codeOf(secret))).status).toBe(429);
  });

  it("a user can disable their second factor, and is notified when an administrator resets it", async () => {
    const cleo = await rest.newPerson(admin, "Cleo");
    const { secret, recoveryCodes } = await enrol(cleo);
    const disable = (body: object) =>
      rest.as(cleo).post("/users/me/second-factor/disable", {
        currentPassword: cleo.password,
        ...body,
      });
    expect((await disable({})).body.code).toBe("SECOND_FACTOR_NEEDED");
    expect((await disable({ code: recoveryCodes[0] })).status).toBe(204);
    expect((await login(cleo)).status).toBe(200);
    await enrol(cleo);
    await rest.ok(204, rest.as(admin).post(`/users/${cleo.id}/second-factor/reset`));
    expect((await rest.as(cleo).get("/users/me")).status).toBe(401);
    expect((await login(cleo)).status).toBe(200);
    expect(secret).not.toBe("");
    const isNotified = async () => {
      const { items } = (await rest.as(admin).get(`/ops/deliveries?to=${cleo.email}`))
        .body;
      return items.some(({ text }: { text: string }) =>
        text.includes("An administrator has turned it off"),
      );
    };
    await rest.whenSettled(isNotified, "news of the reset");
  });
});

describe("sessions", () => {
  it("a user can list their sessions with device and IP address, and end a single session", async () => {
    const dora = await rest.newPerson(admin, "Dora");
    const { email, password } = dora;
    const phone = (
      await rest.ok(
        200,
        rest.post("/auth/login", { email, password, device: "Dora's phone" }),
      )
    ).body;
    const { items } = (await rest.as(dora).get("/users/me/sessions")).body;
    expect(items).toMatchObject([
      { device: "Dora's phone", ip: "127.0.0.1", current: false },
      { device: null, current: true },
    ]);
    const path = `/users/me/sessions/${items[0].id}`;
    expect((await rest.as(admin).delete(path)).status).toBe(404);
    expect((await rest.as(dora).delete(path)).status).toBe(204);
    expect((await rest.as({ token: phone.accessToken }).get("/users/me")).status).toBe(
      401,
    );
    expect(
      (await rest.post("/auth/refresh", { refreshToken: phone.refreshToken })).status,
    ).toBe(401);
    expect((await rest.as(dora).get("/users/me")).status).toBe(200);
    expect((await rest.as(dora).delete(path)).status).toBe(404);
  });
});

describe("passkeys", () => {
  const ORIGIN = "https://app.example.com";
  const begin = async () =>
    (await rest.ok(200, rest.post("/auth/passkey/options"))).body.options;
  const login = (credential: object) => rest.post("/auth/passkey/login", { credential });

  it("a passkey logs its user in until it is deleted, and replayed or forged signatures are rejected", async () => {
    const hal = await rest.newPerson(admin, "Hal");
    const as = rest.as(hal);
    const phone = new Authenticator("app.example.com", ORIGIN);
    const ask = (currentPassword: string) =>
      as.post("/users/me/passkeys/options", { currentPassword });
    expect((await ask("not his")).body.code).toBe("WRONG_PASSWORD");
    const { options } = (await rest.ok(200, ask(hal.password))).body;
    expect(options).toMatchObject({
      rp: { id: "app.example.com" },
      user: { name: hal.email },
    });
    const credential = phone.create(options);
    const made = await rest.ok(
      201,
      as.post("/users/me/passkeys", { name: "Phone", credential }),
    );
    expect(
      (await as.post("/users/me/passkeys", { name: "Phone", credential })).body.code,
    ).toBe("PASSKEY_INVALID");
    const signed = phone.get(await begin());
    const { body } = await rest.ok(200, login(signed));
    expect((await rest.as({ token: body.accessToken }).get("/users/me")).body.id).toBe(
      hal.id,
    );
    expect((await login(signed)).status).toBe(401);
    const fake = new Authenticator(
      "app.example.com",
      "https://app.example.com.evil.example",
    );
    Object.assign(fake, { id: phone.id });
    const madeUp = phone.get({ challenge: "AAAA" });
    for (const bad of [fake.get(await begin()), madeUp])
      expect((await login(bad)).body.code).toBe("PASSKEY_INVALID");
    expect((await as.get("/users/me/passkeys")).body.items).toMatchObject([
      { id: made.body.id, name: "Phone", lastUsedAt: expect.any(String) },
    ]);
    await rest.ok(204, as.delete(`/users/me/passkeys/${made.body.id}`));
    expect((await login(phone.get(await begin()))).body.code).toBe("PASSKEY_INVALID");
  });
});

describe("changing the e-mail address", () => {
  const confirm = (token: string, person?) =>
    (person ? rest.as(person) : rest).post("/auth/confirm-email", { token });

  it("the change takes effect only after both the old and the new address have confirmed it", async () => {
    const emil = await rest.newPerson(admin, "Emil");
    const ask = (body: object) => rest.as(emil).post("/users/me/email", body);
    expect(
      (await ask({ email: "emil@example.org", currentPassword: "not his" })).body.code,
    ).toBe("WRONG_PASSWORD");
    // Somebody else's unverified registration must not block the real owner of the address.
    const squatter = {
      email: "emil@example.org",
      displayName: "Squatter",
    };
    await rest.ok(201, rest.post("/auth/register", squatter));
    await rest.ok(
      202,
      ask({ email: "emil@example.org", currentPassword: emil.password }),
    );
    const [old, fresh] = [
      await linkTo(emil.email, /Change/),
      await linkTo("emil@example.org", /Confirm/),
    ];
    expect((await confirm(fresh, emil)).body).toEqual({
      changed: false,
      waitingFor: "old",
    });
    expect((await confirm(fresh, emil)).body).toEqual({
      changed: false,
      waitingFor: "old",
    });
    expect((await rest.as(emil).get("/users/me")).body.email).toBe(emil.email);
    expect((await confirm(old, emil)).body).toEqual({ changed: true, waitingFor: null });
    expect((await confirm(old, emil)).body.code).toBe("EMAIL_TOKEN_INVALID");
    await rest.login("emil@example.org", emil.password);
    expect(
      (await rest.post("/auth/login", { email: emil.email, password: emil.password }))
        .status,
    ).toBe(401);
  });

  it("a request to change to an address that is in use returns 202 as usual, but only notifies the address's owner", async () => {
    const [fay, gus] = [
      await rest.newPerson(admin, "Fay"),
      await rest.newPerson(admin, "Gus"),
    ];
    await rest.ok(
      202,
      rest
        .as(fay)
        .post("/users/me/email", { email: gus.email, currentPassword: fay.password }),
    );
    const old = await linkTo(fay.email, /Change/);
    await rest.whenSettled(async () => {
      const { items } = (await rest.as(admin).get(`/ops/deliveries?to=${gus.email}`))
        .body;
      return items.some(
        ({ subject }: { subject: string }) => subject === "You already have an account",
      );
    }, "word to the owner");
    expect((await confirm(old, fay)).body).toEqual({ changed: false, waitingFor: "new" });
    // The old address's token can't be turned into one for the new address.
    expect((await confirm(old.replace(".old.", ".new."))).body.code).toBe(
      "EMAIL_TOKEN_INVALID",
    );
    await rest.login(gus.email, gus.password);
    await rest.login(fay.email, fay.password);
  });

  it("an address that an administrator sets for a user must be confirmed, and a password change cancels the request", async () => {
    const ida = await rest.newPerson(admin, "Ida");
    const setEmail = (email: string) =>
      rest.ok(202, rest.as(admin).post(`/users/${ida.id}/email`, { email }));
    await setEmail("thief@example.org");
    const stolen = await linkTo("thief@example.org", /Confirm/);
    const isNotified = async () => {
      const { items } = (await rest.as(admin).get(`/ops/deliveries?to=${ida.email}`))
        .body;
      return items.some(({ text }: { text: string }) =>
        /address to thief@example.org.*change your password/s.test(text),
      );
    };
    await rest.whenSettled(isNotified, "word to the old address");
    // The owner can still read the old address, and changes the password as the warning e-mail advises.
    const newPassword = "another long enough password";
    const change = { currentPassword: ida.password, newPassword };
    await rest.ok(204, rest.as(ida).post("/auth/change-password", change));
    expect((await confirm(stolen)).body.code).toBe("EMAIL_TOKEN_INVALID");
    await setEmail("ida@example.org");
    const fresh = await linkTo("ida@example.org", /Confirm/);
    expect((await confirm(fresh)).body).toEqual({ changed: true, waitingFor: null });
    await rest.login("ida@example.org", newPassword);
    await rest.ok(204, rest.as(admin).delete(`/users/${ida.id}`));
    expect((await rest.as(admin).get(`/users/${ida.id}`)).status).toBe(404);
  });
});

describe("a confirmed session", () => {
  const NEEDED = "CONFIRMATION_NEEDED";
  // A client that knows only the token can't confirm the session by itself.
  const browserOf = ({ token }: Person) => rest.as({ token });
  async function refreshAdmin() {
    const { body } = await rest.ok(
      200,
      rest.post("/auth/refresh", { refreshToken: admin.refreshToken }),
    );
    Object.assign(admin, { token: body.accessToken, refreshToken: body.refreshToken });
  }

  it("is needed five minutes after the login for keys, a webhook's address and secret, and another's deletion", async () => {
    await refreshAdmin();
    const jo = await rest.newPerson(admin, "Jo");
    const leaver = await rest.newPerson(admin, "Lee");
    await rest.ok(200, rest.as(admin).post(`/users/${jo.id}/roles`, { role: "admin" }));
    await rest.renew(jo);
    const { recoveryCodes } = await enrol(jo);
    const as = browserOf(jo);
    const house = { name: "Fir", address: "1 Fir Street", timeZone: "Europe/Berlin" };
    const buildingIds = [(await rest.ok(201, as.post("/buildings", house))).body.id];
    const url = "https://hooks.example.com/a";
    const createKey = () =>
      as.post("/api-keys", { name: "Key", buildingIds, scopes: ["tickets:read"] });
    const createHook = () =>
      as.post("/webhook-endpoints", { url, buildingIds, eventTypes: ["ticket.created"] });
    const key = (await rest.ok(201, createKey())).body;
    const hook = `/webhook-endpoints/${(await rest.ok(201, createHook())).body.id}`;
    const tryAll = async () =>
      [
        await createKey(),
        await createHook(),
        await as.patch(hook, { url: `${url}b` }),
        await as.post(`${hook}/secret`),
        await as.delete(`/users/${leaver.id}`),
      ].map(({ status, body }) => (status < 300 ? "done" : body.code));

    await clock.advance(5 * MINUTE_MS);
    const { refreshToken } = jo;
    const { body } = await rest.ok(200, rest.post("/auth/refresh", { refreshToken }));
    expect(
      (await rest.as({ token: body.accessToken }).delete("/users/me")).body.code,
    ).toBe(NEEDED);
    await rest.ok(200, as.patch(hook, { url, status: "disabled" }));
    await rest.ok(204, as.delete(`/api-keys/${key.id}`));
    const currentPassword = jo.password;
    for (const [proof, code] of [
      [{}, "PROOF_MISSING"],
      [{ currentPassword: "not her password" }, "WRONG_PASSWORD"],
      [{ currentPassword }, "SECOND_FACTOR_NEEDED"],
    ])
      expect((await as.post("/auth/confirm", proof)).body.code).toBe(code);
    expect(await tryAll()).toEqual(Array(5).fill(NEEDED));

    await rest.ok(
      204,
      as.post("/auth/confirm", { currentPassword, code: recoveryCodes[0] }),
    );
    expect(await tryAll()).toEqual(Array(5).fill("done"));
    await clock.advance(5 * MINUTE_MS);
    expect((await createKey()).body.code).toBe(NEEDED);
  });

  it("results from the owner's own passkey, and holds only for the session that has sent it", async () => {
    await refreshAdmin();
    const [kim, max] = [
      await rest.newPerson(admin, "Kim"),
      await rest.newPerson(admin, "Max"),
    ];
    const otherSession = await rest.login(kim.email, kim.password);
    const addPasskey = async (person: Person) => {
      const phone = new Authenticator("app.example.com", "https://app.example.com");
      const as = rest.as(person);
      const { body } = await as.post("/users/me/passkeys/options", {
        currentPassword: person.password,
      });
      const credential = phone.create(body.options);
      await rest.ok(201, as.post("/users/me/passkeys", { name: "Phone", credential }));
      return phone;
    };
    const [own, foreign] = [await addPasskey(kim), await addPasskey(max)];
    await clock.advance(5 * MINUTE_MS);
    const confirmWith = async (phone: Authenticator) => {
      const { options } = (await rest.post("/auth/passkey/options")).body;
      return browserOf(kim).post("/auth/confirm", { credential: phone.get(options) });
    };
    expect((await confirmWith(foreign)).body.code).toBe("PASSKEY_INVALID");
    expect((await browserOf(kim).delete("/users/me")).body.code).toBe(NEEDED);
    await rest.ok(204, confirmWith(own));
    expect((await browserOf(otherSession).delete("/users/me")).body.code).toBe(NEEDED);
    await rest.ok(204, browserOf(kim).delete("/users/me"));
  });
});
