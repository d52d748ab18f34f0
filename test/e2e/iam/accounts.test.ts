/** Tests passwords, login limits, role changes, and the export and deletion of accounts, through the REST API. */

import { describe, expect, it } from "@jest/globals";
import type { Person } from "#harness/product";
import { setUpAccounts } from "../../support/fixtures/accounts.ts";

const { clock, world, rest, admin, login, resetMails, resetToken } =
  await setUpAccounts();

const NEW_PASSWORD = "several unusual words here";

describe("passwords", () => {
  it.each([
    "password1234",
    "aaaaaaaaaaaa",
    "qwertyuiop123",
    "weakling@example.com",
    "letmeinletmein",
  ])("a verification rejects the weak password %s", async (password) => {
    const email = "weakling@example.com";
    await rest.ok(201, rest.post("/auth/register", { email }));
    const token = await rest.mailedToken(admin, email);
    const answer = await rest.post("/auth/verify-email", { token, password });
    expect(answer).toMatchObject({
      status: 422,
      body: {
        code: "WEAK_PASSWORD",
        errors: [{ path: "/password", message: "is easy to guess" }],
      },
    });
  });

  it("a password change requires the current password, rejects a weak new one, and ends all sessions", async () => {
    const ann = await rest.newPerson(admin, "Ann");
    const other = await rest.login(ann.email, ann.password);
    const change = (currentPassword: string, newPassword: string) =>
      rest.as(ann).post("/auth/change-password", { currentPassword, newPassword });
    expect(await change("not this one at all", NEW_PASSWORD)).toMatchObject({
      status: 422,
      body: { code: "WRONG_PASSWORD" },
    });
    const weak = await change(ann.password, "password1234");
    expect(weak).toMatchObject({
      status: 422,
      body: { errors: [{ path: "/newPassword" }] },
    });
    expect((await rest.as(ann).get("/users/me")).status).toBe(200);
    expect((await change(ann.password, NEW_PASSWORD)).status).toBe(204);
    for (const session of [ann, other]) {
      expect(await rest.as(session).get("/users/me")).toMatchObject({
        status: 401,
        body: { code: "SESSION_ENDED" },
      });
      const refreshed = await rest.post("/auth/refresh", {
        refreshToken: session.refreshToken,
      });
      expect(refreshed).toMatchObject({
        status: 401,
        body: { code: "SESSION_ENDED", reason: "password_changed" },
      });
    }
    expect((await login(ann.email, ann.password)).status).toBe(401);
    expect((await login(ann.email, NEW_PASSWORD)).status).toBe(200);
  });

  it("a login that races with a password change gets no valid session", async () => {
    const eve = await rest.newPerson(admin, "Eve");
    const users = world.client
      .db(`${world.env.DB_PREFIX}_iam`)
      .collection<{ _id: string }>("users");
    // Simulates the race: the login's session is stored just after the password change has ended all existing sessions.
    await users.updateOne({ _id: eve.id }, { $inc: { sessionVersion: 1 } });
    const refreshed = await rest.post("/auth/refresh", {
      refreshToken: eve.refreshToken,
    });
    expect(refreshed).toMatchObject({ status: 401, body: { code: "SESSION_ENDED" } });
  });

  it("the e-mailed reset token sets a new password only once, and the reset ends all sessions", async () => {
    const bob = await rest.newPerson(admin, "Bob");
    const token = await resetToken(bob);
    const weak = await rest.post("/auth/reset-password", {
      token,
      password: "password1234",
    });
    expect(weak.body.code).toBe("WEAK_PASSWORD");
    expect(
      (await rest.post("/auth/reset-password", { token, password: NEW_PASSWORD })).status,
    ).toBe(204);
    expect((await rest.as(bob).get("/users/me")).status).toBe(401);
    const again = await rest.post("/auth/reset-password", {
      token,
      password: `${NEW_PASSWORD} again`,
    });
    expect(again).toMatchObject({ status: 422, body: { code: "RESET_TOKEN_INVALID" } });
    expect((await login(bob.email, NEW_PASSWORD)).status).toBe(200);
  });

  it("only one of two concurrent resets with the same token succeeds", async () => {
    const cleo = await rest.newPerson(admin, "Cleo");
    const token = await resetToken(cleo);
    const both = [`${NEW_PASSWORD} one`, `${NEW_PASSWORD} two`];
    const answers = await Promise.all(
      both.map((password) => rest.post("/auth/reset-password", { token, password })),
    );
    expect(answers.map(({ status }) => status).sort()).toEqual([204, 422]);
    const logins = await Promise.all(both.map((password) => login(cleo.email, password)));
    expect(logins.map(({ status }) => status)).toEqual(
      answers.map(({ status }) => (status === 204 ? 200 : 401)),
    );
  });

  it("a reset token expires after 30 minutes, and is not interchangeable with other tokens", async () => {
    const dora = await rest.newPerson(admin, "Dora");
    const token = await resetToken(dora);
    for (const other of [dora.token, `${token}x`, "x".repeat(40)]) {
      const { body } = await rest.post("/auth/reset-password", {
        token: other,
        password: NEW_PASSWORD,
      });
      expect(body.code).toBe("RESET_TOKEN_INVALID");
    }
    expect((await rest.as({ token }).get("/users/me")).body.code).toBe("TOKEN_INVALID");
    await clock.setAhead(31 * 60_000);
    try {
      const late = await rest.post("/auth/reset-password", {
        token,
        password: NEW_PASSWORD,
      });
      expect(late.body.code).toBe("RESET_TOKEN_EXPIRED");
    } finally {
      await clock.setAhead(0);
    }
  });

  it("a reset request does not reveal whether the address is registered, and repeated requests send at most three e-mails", async () => {
    const erik = await rest.newPerson(admin, "Erik");
    const [known, unknown] = await Promise.all(
      [erik.email, "nobody@example.com"].map((email) =>
        rest.post("/auth/forgot-password", { email }),
      ),
    );
    expect([known?.status, known?.body]).toEqual([unknown?.status, unknown?.body]);
    for (let sent = 1; sent <= 4; sent++) {
      await rest.settled();
      expect(await resetMails(erik)).toHaveLength(Math.min(sent, 3));
      expect(
        (await rest.post("/auth/forgot-password", { email: erik.email })).status,
      ).toBe(202);
    }
    await rest.settled();
    expect(await resetMails(erik)).toHaveLength(3);
  });
});

describe("failed logins", () => {
  it("ten failed logins lock an e-mail address, even an unregistered one, and a successful login resets the count", async () => {
    const finn = await rest.newPerson(admin, "Finn");
    for (const email of [finn.email, "nobody-at-all@example.com"]) {
      const tries = await Promise.all(
        Array.from({ length: 15 }, () => login(email, "a wrong password")),
      );
      const codes = tries.map(({ body }) => body.code).sort();
      expect(codes).toEqual([
        ...Array(5).fill("TOO_MANY_TRIES"),
        ...Array(10).fill("WRONG_CREDENTIALS"),
      ]);
      const refused = tries.find(({ status }) => status === 429);
      expect(Number(refused?.headers.get("retry-after"))).toBeGreaterThan(890);
    }
    expect((await login(finn.email, finn.password)).status).toBe(429);
    await clock.setAhead(16 * 60_000);
    try {
      for (let round = 0; round < 3; round++) {
        for (let n = 0; n < 6; n++)
          expect((await login(finn.email, "wrong")).status).toBe(401);
        expect((await login(finn.email, finn.password)).status).toBe(200);
      }
    } finally {
      await clock.setAhead(0);
    }
  });
});

describe("role changes", () => {
  it("granting or revoking a role ends the user's sessions, and users can't change their own roles", async () => {
    const { buildingId } = await rest.newBuilding(admin, "Elm");
    const jo = await rest.newPerson(admin, "Jo");
    const expectSessionEnded = async (person: Person): Promise<void> => {
      expect((await rest.as(person).get("/users/me")).body.code).toBe("SESSION_ENDED");
      const { body } = await rest.post("/auth/refresh", {
        refreshToken: person.refreshToken,
      });
      expect(body.code).toBe("SESSION_ENDED");
    };
    await rest.ok(
      200,
      rest.as(admin).post(`/users/${jo.id}/roles`, { role: "staff", buildingId }),
    );
    await expectSessionEnded(jo);
    const staff = await rest.login(jo.email, jo.password);
    expect((await rest.as(staff).get(`/buildings/${buildingId}/units`)).status).toBe(200);
    const path = `/users/${jo.id}/roles/staff?buildingId=${buildingId}`;
    await rest.ok(204, rest.as(admin).delete(path));
    await expectSessionEnded(staff);
    const nobody = await rest.login(jo.email, jo.password);
    expect((await rest.as(nobody).get(`/buildings/${buildingId}/units`)).status).toBe(
      403,
    );
    const own = await rest
      .as(admin)
      .post(`/users/${admin.id}/roles`, { role: "staff", buildingId });
    expect(own).toMatchObject({ status: 403, body: { code: "OWN_ROLE" } });
    expect((await rest.as(admin).delete(path)).status).toBe(404);
  });
});

describe("account export and deletion", () => {
  it("the export contains the account and each service's data about the user, but no password hash", async () => {
    const gina = await rest.newPerson(admin, "Gina");
    const { unitId, manager } = await rest.newBuilding(admin, "Lime");
    await rest.moveIn(gina, manager, unitId);
    const about = {
      unitId,
      category: "other",
      title: "A canary sings",
      description: "All day.",
    };
    await rest.ok(201, rest.as(gina).post("/tickets", about));
    const { body } = await rest.ok(200, rest.as(gina).get("/users/me/export"));
    expect(body.account).toMatchObject({ email: gina.email, displayName: "Gina" });
    expect(body.sessions).toHaveLength(1);
    expect(body.services.tickets.tickets).toMatchObject([{ title: "A canary sings" }]);
    expect(body.services.residency.residencies).toMatchObject([
      { unitId, status: "verified" },
    ]);
    expect(body.services.notifications.notifications.length).toBeGreaterThan(0);
    expect(JSON.stringify(body)).not.toMatch(/hash|argon/i);
  });

  it("deleting an account blocks its logins, anonymises its tickets, ends its residency and sends a last e-mail", async () => {
    const hugo = await rest.newPerson(admin, "Hugo");
    const { unitId, manager } = await rest.newBuilding(admin, "Oak");
    await rest.moveIn(hugo, manager, unitId);
    const about = {
      unitId,
      category: "other",
      title: "A tap",
      description: "It drips.",
    };
    const ticket = await rest.ok(201, rest.as(hugo).post("/tickets", about));
    const residency = (await rest.as(hugo).get("/residencies")).body.items[0];
    expect((await rest.as(hugo).delete("/users/me")).status).toBe(204);
    expect((await rest.as(hugo).get("/users/me")).status).toBe(401);
    expect((await login(hugo.email, hugo.password)).status).toBe(401);
    await rest.settled();
    expect(
      (await rest.as(manager).get(`/tickets/${ticket.body.id}`)).body.reporterId,
    ).toBeNull();
    const ended = await rest.whenSettled(async () => {
      const { body } = await rest.as(manager).get(`/residencies/${residency.id}`);
      return body.status === "ended" && body;
    }, "the end of the residency");
    expect(ended.reason).toBe("The account was deleted.");
    // Waits until the system is idle, because an e-mail may have been in the middle of sending during the deletion.
    const mails = `/ops/deliveries?to=${encodeURIComponent(hugo.email)}`;
    await rest.settled();
    expect((await rest.as(admin).get(mails)).body.items).toMatchObject([
      { text: expect.stringContaining("You have deleted your account.") },
    ]);
    expect((await rest.newPerson(admin, "Hugo")).id).not.toBe(hugo.id);
  });

  it("the last administrator can't delete their account, even when two administrators try concurrently", async () => {
    expect(await rest.as(admin).delete("/users/me")).toMatchObject({
      status: 409,
      body: { code: "LAST_ADMIN" },
    });
    const { id, email, password } = await rest.newPerson(admin, "Ines");
    await rest.ok(200, rest.as(admin).post(`/users/${id}/roles`, { role: "admin" }));
    const ines = await rest.login(email, password);
    const both = await Promise.all(
      [admin, ines].map((person) => rest.as(person).delete("/users/me")),
    );
    expect(both.map(({ status }) => status).sort()).toEqual([204, 409]);
  });
});
