import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { generate } from "otplib";
import { FORGET_TOKEN_UPDATE } from "#backbone/operations";
import { createWorld, getGatewayUrl } from "#harness/cluster";
import { findDailyFaults } from "#harness/daily-books";
import { findAccountFaults, loadLedgerAccounts } from "#harness/payer-accounts";
import { buildSandboxSettings, SANDBOX_SECRET } from "#harness/paying";
import { ADMIN, allServices, type Body, Rest } from "#harness/product";
import { waitFor } from "#harness/waits";
import { startSandbox } from "../../cli/sandbox/server.ts";
import { contracts } from "../../services/contracts.ts";
import { read } from "../support/stored-formats/answers.ts";
import { CHANGED, omitTradespersonPosts } from "../support/stored-formats/changed.ts";
import { findDifferences, toComparable } from "../support/stored-formats/compare.ts";
import { loadDatabases } from "../support/stored-formats/databases.ts";
import { readEffects, replayAll } from "../support/stored-formats/effects.ts";
import { PAUSED } from "../support/stored-formats/pauses.ts";
import { CONTESTED } from "../support/stored-formats/proofs.ts";
import { declareQueues, putMessages } from "../support/stored-formats/queues.ts";
import {
  API_KEY,
  INVITED,
  LINKED,
  PASSWORD,
  RESIDENT,
  type Recording,
  readRecording,
  recordedFormats,
  STAFF,
  UNVERIFIED,
} from "../support/stored-formats/recording.ts";
import { travelTo } from "../support/stored-formats/time.ts";

const NEW_PASSWORD = "seven quiet owls in a barn";

/** Loads the recording and starts everything but the relay, so that the outboxes keep waiting. */
async function open(recording: Recording, opened: AsyncDisposableStack) {
  const time = { now: Date.parse(recording.at) };
  const clock = (): Date => new Date(time.now);
  opened.defer(travelTo(clock()));
  const sandbox = await startSandbox({ secret: SANDBOX_SECRET, clock });
  opened.defer(() => sandbox.close());
  const world = await createWorld(buildSandboxSettings(sandbox));
  opened.defer(() => world.dispose());
  const { AMQP_URL, DB_PREFIX } = world.env;
  await Promise.all([
    loadDatabases(world.client, DB_PREFIX, recording.collections),
    declareQueues(AMQP_URL, recording.rabbit),
  ]);
  // Removes the resume token, as a restore does, because it is a position in the history of another MongoDB.
  const leases = world.client.db(`${DB_PREFIX}_relay`).collection("leases");
  await leases.updateMany({}, FORGET_TOKEN_UPDATE);
  const loadService = async (name: string) =>
    (await import(`../../services/${name}/${name}.service.ts`)).default;
  const services = await Promise.all(
    allServices.filter((name) => name !== "relay").map(loadService),
  );
  const broker = await world.startBroker({ contracts, services, clock });
  const letEventsGo = async (): Promise<void> => {
    await putMessages(AMQP_URL, recording.rabbit.messages);
    broker.createService(await loadService("relay"));
    await broker.waitForServices("relay", 0, 20);
  };
  const billing = broker.backbone.database("billing");
  /**
   * Schedules the check of payments and waits for it. The regular job would never become due, because the test's clock
   * stands still.
   */
  async function checkPayments(): Promise<void> {
    const job = { kind: "check-payments", key: "test", data: {} };
    await broker.backbone
      .store("billing", { actorId: "test" })
      .inTransaction((tx) => tx.schedule(job));
    await waitFor(
      async () => !(await billing.collection("jobs").findOne({ kind: job.kind })),
      { message: "the check of payments" },
    );
  }
  return {
    rest: new Rest(getGatewayUrl(broker)),
    checkPayments,
    letEventsGo,
    time,
    billing,
  };
}

it("recorded test data exists for every version of the storage format", () => {
  const formats = recordedFormats();
  expect(formats.length).toBeGreaterThanOrEqual(3);
  expect(formats).toEqual(formats.map((_, index) => index + 1));
});

it("the latest recorded test data includes non-trivial responses of the cross-building routes /fees and /overview", () => {
  const { readings } = readRecording(recordedFormats().length);
  const nonTrivialLists = readings.filter(({ body }) => body.items?.length > 1);
  expect(nonTrivialLists.map(({ route }) => route)).toEqual(
    expect.arrayContaining(["/fees", "/overview"]),
  );
});

// The tests of a format are the steps of one upgrade, in order.
describe.each(recordedFormats())(
  "upgrade from version %i of the storage format",
  (format) => {
    const recording = readRecording(format);
    const { sessions, links, secrets } = recording;
    const effects = omitTradespersonPosts(recording.effects);
    const findToken = (as: string): string =>
      (as === API_KEY ? secrets?.apiKey : sessions[as]?.token) ?? "";
    const opened = new AsyncDisposableStack();
    const product = {} as Awaited<ReturnType<typeof open>>;
    beforeAll(async () => void Object.assign(product, await open(recording, opened)));
    afterAll(() => opened.disposeAsync());

    it("old access tokens still work, and the API responds as it did before the upgrade, except for listed changes", async () => {
      const allowed = CHANGED.filter((changed) => (changed.format ?? format) === format);
      // Keeps only one example of a difference for each field of a route.
      const faults = new Map<string, string>();
      for (const { as, route, path, body } of recording.readings) {
        const today = await read(product.rest.url, findToken(as), path);
        const found =
          today.status === 200
            ? findDifferences(toComparable(route, body), toComparable(route, today.body))
            : [{ field: "(status)", was: 200, is: today }];
        for (const { field, was, is } of found) {
          const isAllowed = allowed.some(
            (change) =>
              (change.as ?? as) === as &&
              change.route.test(route) &&
              change.field.test(field) &&
              (change.was?.test(String(was)) ?? true) &&
              (change.is?.test(String(is)) ?? true),
          );
          if (!isAllowed)
            faults.set(
              `${route} ${field}`,
              `${as} ${path} ${JSON.stringify({ was, is })}`,
            );
        }
      }
      expect(recording.readings.length).toBeGreaterThan(200);
      expect(Object.fromEntries(faults)).toEqual({});
    });

    it("pending events are handled and dead letters are replayed, with the same effects as in the old release", async () => {
      const { rest, letEventsGo } = product;
      const admin = rest.as({ token: findToken(ADMIN.email) });
      const { messages } = recording.rabbit;
      const deadLetters = async (): Promise<number> =>
        (await admin.get("/ops/dead-letters?status=open")).body.items.length;
      const archived = await deadLetters();
      const unarchived = messages.filter(({ queue }) => queue.endsWith(".dlq")).length;
      const { waitingInOutboxes } = recording;
      const queued = messages.length - unarchived;
      for (const count of [archived, unarchived, queued, waitingInOutboxes.length])
        expect(count).toBeGreaterThan(0);

      // An event is listed once analytics has handled it.
      const isLogged = async (id: string): Promise<boolean> =>
        (await admin.get(`/ops/events?shortId=${id.slice(-8)}`)).body.items.some(
          ({ eventId }: Body) => eventId === id,
        );
      await letEventsGo();
      const queuedIds = messages.map(({ properties }) => properties.messageId);
      for (const id of new Set([...queuedIds, ...waitingInOutboxes]))
        await waitFor(() => isLogged(id), {
          message: `event ${id} in the event log`,
        });
      await waitFor(async () => (await deadLetters()) >= archived + unarchived, {
        message: "the letters of the dead-letter queues in the archive",
      });
      expect(await deadLetters()).toBe(archived + unarchived);
      await replayAll(admin);

      const isSame = async (): Promise<boolean> =>
        findDifferences(effects, await readEffects(rest, sessions)).length === 0;
      // A timeout is ignored, because the comparison below then shows the differences.
      await waitFor(isSame, { message: "the same effects", everyMs: 200 }).catch(
        () => {},
      );
      expect(await readEffects(rest, sessions)).toEqual(effects);
    });

    if (format >= 7)
      it("a paused consumer stays paused, and handles its waiting events when it is resumed", async () => {
        const admin = product.rest.as({ token: findToken(ADMIN.email) });
        const queue = `${PAUSED.service}.q`;
        const countWaiting = async (): Promise<number> =>
          (await admin.get("/ops/queues")).body.items.find(({ name }) => name === queue)
            .messages;
        const { items, history } = (await admin.get("/ops/pauses")).body;
        expect(items).toMatchObject([PAUSED]);
        expect(history).toContainEqual(expect.objectContaining({ service: "search" }));
        const recorded = recording.rabbit.messages.filter(
          (message) => message.queue === queue,
        );
        expect(recorded.length).toBeGreaterThan(0);
        expect(await countWaiting()).toBeGreaterThanOrEqual(recorded.length);

        await admin.ok(200, admin.post("/ops/pauses/resume", PAUSED));
        await waitFor(async () => (await countWaiting()) === 0, { message: queue });
      });

    if (format >= 7)
      it("when a bank transfer was split between two buildings, the second can book only the part that the first has not", async () => {
        const admin = product.rest.as({ token: findToken(ADMIN.email) });
        const { items: buildings } = (await admin.get("/buildings")).body;
        const { id } = buildings.find(({ name }) => name.startsWith("Yew"));
        const [transfer] = (await admin.get(`/buildings/${id}/transfers?status=open`))
          .body.items;
        const { body } = await admin.get(`/transfers/${transfer.id}/suggestions`);
        expect([transfer.amount, body.rest]).toEqual([5_500, 3_000]);
      });

    if (format >= 3)
      it("the payer accounts agree with the ledger and the bank statements", async () => {
        const books = await loadLedgerAccounts(product.billing);
        expect(books.transfers.length).toBeGreaterThan(0);
        expect(findAccountFaults(books)).toEqual([]);
        expect(findDailyFaults(books)).toEqual([]);
      });

    it("no payment is reported as stuck", async () => {
      const payments = product.billing.collection("payments");
      const paid = { status: "succeeded", "subject.type": { $ne: "invoice" } };
      // Marks all these payments as stuck first. Only a check that really runs and gets its responses removes the mark.
      await payments.updateMany(paid, {
        $set: { unhonoured: { since: new Date(0), reason: "" } },
        $unset: { isAccountedFor: "" },
      });
      await product.checkPayments();
      expect(await payments.find({ unhonoured: { $exists: true } }).toArray()).toEqual(
        [],
      );
    });

    it("search results are the same after an outdated index is rebuilt", async () => {
      const { rest, time } = product;
      const admin = rest.as({ token: findToken(ADMIN.email) });
      const isIdle = async (): Promise<boolean> => {
        // Advances the product's clock, because a rebuild pauses between its phases.
        time.now += 1_000;
        return (await admin.get("/ops/search/rebuild")).body.state === "idle";
      };
      await waitFor(isIdle, { message: "the rebuild", everyMs: 200, deadlineMs: 60_000 });
      expect((await admin.get("/ops/search/rebuild")).body.failure).toBeNull();
      expect(await readEffects(rest, sessions)).toEqual(effects);
    });

    if (format === 2)
      it("the requests from the upgrade manual, which apply payers' credit and rebuild the search index, succeed", async () => {
        const admin = product.rest.as({ token: findToken(ADMIN.email) });
        const { body } = await product.rest
          .as({ token: findToken(RESIDENT) })
          .get("/invoices?status=partly_paid");
        const [{ id, accountId, buildingId, rest }] = body.items;
        const paid = await admin.get(
          `/payer-accounts/${accountId}/allocations?invoiceId=${id}`,
        );
        await admin.post(`/allocations/${paid.body.items[0].id}/undo`);
        const found = await admin.get(
          `/buildings/${buildingId}/payer-accounts?has=credit`,
        );
        expect(found.body.items).toMatchObject([{ id: accountId }]);
        await admin.post(`/payer-accounts/${accountId}/allocations`, {});
        expect((await admin.get(`/invoices/${id}`)).body.rest).toBe(rest);
        expect((await admin.post("/ops/search/rebuild")).status).toBeLessThan(300);
      });

    if (format === 3)
      it("a user who was linked to a payer account only by name is listed as unconfirmed, and can be unlinked", async () => {
        const { rest, billing } = product;
        const [admin, login] = [ADMIN.email, LINKED].map((as) =>
          rest.as({ token: findToken(as) }),
        );
        const [{ id, buildingId, payerId }] = (await login.get("/payer-accounts")).body
          .items;
        expect(
          (await admin.get(`/buildings/${buildingId}/payer-links`)).body.items,
        ).toMatchObject([{ status: "unconfirmed", accountId: id, payerId }]);
        const { body } = await admin.post(`/payer-accounts/${id}/unlink`, { payerId });
        expect(body).toMatchObject({ payerId: null, balances: [{ balance: 20_000 }] });
        expect((await login.get("/invoices")).body.items).toMatchObject([
          { total: 4_000, status: "paid" },
        ]);
        expect(findAccountFaults(await loadLedgerAccounts(billing))).toEqual([]);
      });

    it("old refresh tokens and passwords still work", async () => {
      const { rest } = product;
      for (const [email, { refreshToken }] of Object.entries(sessions)) {
        const { body } = await rest.ok(200, rest.post("/auth/refresh", { refreshToken }));
        const me = await rest.as({ token: body.accessToken }).get("/users/me");
        expect(me.body).toMatchObject({ email });
      }
      await rest.login(RESIDENT, PASSWORD);
    });

    if (format >= 11)
      it("an account that was registered with two passwords still has none", async () => {
        const credentials = { email: CONTESTED, password: PASSWORD };
        const { body } = await product.rest.post("/auth/login", credentials);
        expect(body.code).toBe("WRONG_CREDENTIALS");
      });

    if (secrets)
      it("the login still requires the second factor, and accepts an app code or a recovery code", async () => {
        const { email, secret, recoveryCode } = secrets.secondFactor;
        const logIn = async (code?: string): Promise<number> =>
          (await product.rest.post("/auth/login", { email, password: PASSWORD, code }))
            .status;
        const code = await generate({
          secret,
          epoch: Math.floor(product.time.now / 1_000),
        });
        expect([await logIn(), await logIn(code), await logIn(recoveryCode)]).toEqual([
          401, 200, 200,
        ]);
      });

    it("links in old e-mails still work: verification, password reset, unsubscribe and invitation", async () => {
      const { rest } = product;
      const verified = await rest.post("/auth/verify-email", { token: links.verify });
      expect(verified).toMatchObject({ status: 200 });
      // The stored password may be a stranger's, so the verification discards it.
      await rest.ok(
        401,
        rest.post("/auth/login", { email: UNVERIFIED, password: PASSWORD }),
      );

      const reset = { token: links.reset, password: NEW_PASSWORD };
      expect((await rest.post("/auth/reset-password", reset)).status).toBeLessThan(300);
      await rest.login(STAFF, NEW_PASSWORD);

      const resident = rest.as({ token: findToken(RESIDENT) });
      const preferences = async () =>
        (await rest.ok(200, resident.get("/notifications/preferences"))).body.types;
      const before = await preferences();
      await rest.ok(
        200,
        rest.post(`/notifications/unsubscribe?token=${links.unsubscribe}`),
      );
      expect(await preferences()).not.toEqual(before);

      if (links.invitation === undefined) return;
      const account = { displayName: "Ida", password: NEW_PASSWORD };
      await rest.post("/auth/accept-invitation", { token: links.invitation, ...account });
      await rest.login(INVITED, NEW_PASSWORD);
    });
  },
);
