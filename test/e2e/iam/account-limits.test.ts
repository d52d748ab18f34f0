/** Tests limits on accounts: too many passkeys or feeds, a taken e-mail address, and unsafe deputies and webhooks. */
import { expect, it } from "@jest/globals";
import { DAY_MS, newId } from "#backbone/basics";
import { MAX_FEEDS_PER_USER } from "../../../services/booking/feeds/feed.ts";
import { FEEDS } from "../../../services/booking/repository.ts";
import { MAX_PASSKEYS } from "../../../services/iam/passkeys/passkeys.ts";
import { Authenticator } from "../../support/authenticator.ts";
import { copyUpTo } from "../../support/copies.ts";
import { setUpAccountSafety } from "../../support/fixtures/account-safety.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { world, rest, admin, enrol, linkTo } = await setUpAccountSafety();
const { ann, buildingIds } = await setUp(async () => {
  await enrol(admin);
  const house = { name: "Lime", address: "1 Lime Street", timeZone: "Europe/Berlin" };
  const { body } = await rest.ok(201, rest.as(admin).post("/buildings", house));
  return { ann: await rest.newPerson(admin, "Ann"), buildingIds: [body.id] };
});

it("rejects a passkey that exceeds the user's limit, even if the limit was not yet reached when its registration began", async () => {
  const ask = () =>
    rest.as(ann).post("/users/me/passkeys/options", { currentPassword: ann.password });
  const begin = async () =>
    new Authenticator("app.example.com", "https://app.example.com").create(
      (await rest.ok(200, ask())).body.options,
    );
  const add = (credential: object) =>
    rest.as(ann).post("/users/me/passkeys", { name: "Phone", credential });
  await rest.ok(201, add(await begin()));
  await copyUpTo(
    world,
    ["iam", "passkeys"],
    { userId: ann.id },
    MAX_PASSKEYS - 1,
    () => ({ id: newId() }),
  );
  const [last, extra] = [await begin(), await begin()];
  await rest.ok(201, add(last));
  expect((await rest.ok(409, ask())).body.code).toBe("TOO_MANY_PASSKEYS");
  expect((await rest.ok(409, add(extra))).body.code).toBe("TOO_MANY_PASSKEYS");
});

it("rejects a calendar feed above the user's limit until the user deletes a feed", async () => {
  const add = (by = ann) => rest.as(by).post("/calendar-feeds");
  const { id } = (await rest.ok(201, add())).body;
  await copyUpTo(
    world,
    ["booking", FEEDS],
    { userId: ann.id },
    MAX_FEEDS_PER_USER,
    () => ({
      tokenHash: newId(),
    }),
  );
  expect((await rest.ok(409, add())).body.code).toBe("TOO_MANY_FEEDS");
  await rest.ok(201, add(admin));
  await rest.ok(204, rest.as(ann).delete(`/calendar-feeds/${id}`));
  await rest.ok(201, add());
});

it("rejects an e-mail change if another account has verified the new address in the meantime", async () => {
  const email = "shared@example.org";
  const confirm = (token: string) => rest.as(ann).post("/auth/confirm-email", { token });
  await rest.ok(
    202,
    rest.as(ann).post("/users/me/email", { email, currentPassword: ann.password }),
  );
  await rest.ok(200, confirm(await linkTo(email, /Confirm/)));
  const bob = await rest.newPerson(admin, "Bob");
  await world.client
    .db(`${world.env.DB_PREFIX}_iam`)
    .collection("users")
    .updateOne({ email: bob.email }, { $set: { email } });
  const refused = await rest.ok(409, confirm(await linkTo(ann.email, /Change/)));
  expect(refused.body.code).toBe("EMAIL_TAKEN");
  expect((await rest.as(ann).get("/users/me")).body.email).toBe(ann.email);
  expect((await rest.as(bob).get("/users/me")).body.email).toBe(email);
});

it("a user without a second factor can't be named deputy manager if managers are required to have one", async () => {
  const dora = await rest.newPerson(admin, "Dora");
  const [from, to] = [1, 8].map((days) =>
    new Date(Date.now() + days * DAY_MS).toISOString(),
  );
  const name = () =>
    rest.as(admin).post("/deputies", { userId: dora.id, buildingIds, from, to });
  expect((await rest.ok(409, name())).body.code).toBe("SECOND_FACTOR_MISSING");
  await enrol(dora);
  await rest.ok(201, name());
});

it("rejects a plain HTTP URL when a webhook endpoint is created or updated", async () => {
  const as = rest.as(admin);
  const create = (url: string) =>
    as.post("/webhook-endpoints", { url, buildingIds, eventTypes: ["ticket.created"] });
  const url = "http://example.com/hooks";
  const refusal = { status: 422, body: { code: "WEBHOOK_URL_NOT_HTTPS" } };
  expect(await create(url)).toMatchObject(refusal);
  const { id } = (await rest.ok(201, create("https://example.com/hooks"))).body;
  expect(await as.patch(`/webhook-endpoints/${id}`, { url })).toMatchObject(refusal);
});
