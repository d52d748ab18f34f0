/**
 * Plays the life cycle of one ticket through the REST API, as the manual's example does. Each step throws if it fails.
 */
import assert from "node:assert/strict";
import { isBuiltIn } from "#shared/node/built-in-services";
import type { Person, Rest } from "./product.ts";

export interface TicketJourney {
  /** The user who reports the ticket. It is set by `register`. */
  readonly resident: Person;
  /** Registers the resident, verifies the e-mail address with the token from the e-mail, and logs the resident in. */
  register(): Promise<void>;
  /** Lets a manager create an invitation code, with which the resident claims a unit. */
  claim(): Promise<void>;
  /** Creates the ticket, then waits for its notifications, search hit, AI triage and event history. */
  report(): Promise<void>;
  /** Checks that search matches prefixes and typos, escapes HTML, and hides other people's tickets. */
  search(): Promise<void>;
  /** Assigns, starts, resolves and closes the ticket, and checks that an illegal transition lists the legal ones. */
  work(): Promise<void>;
}

export function createTicketJourney(rest: Rest, admin: Person): TicketJourney {
  let resident: Person;
  let manager: Person;
  let unitId = "";
  let ticketId = "";
  return {
    get resident() {
      return resident;
    },

    async register() {
      const registered = await rest.post("/auth/register", {
        email: "Mary@Example.com",
        displayName: "Mary",
      });
      assert.equal(registered.status, 201);
      assert.partialDeepStrictEqual(registered.body, {
        email: "mary@example.com",
        emailVerified: false,
        version: 1,
      });
      assert.doesNotMatch(JSON.stringify(registered.body), /password|hash/i);
      const unverifiedLogin = await rest.post("/auth/login", {
        email: "mary@example.com",
        password: "a long enough password",
      });
      assert.partialDeepStrictEqual(unverifiedLogin, {
        status: 401,
        body: { code: "WRONG_CREDENTIALS" },
      });
      const token = await rest.mailedToken(admin, "mary@example.com");
      const password = "a long enough password";
      await rest.ok(200, rest.post("/auth/verify-email", { token, password }));
      resident = await rest.login("mary@example.com", password);
      assert.match(resident.token, /^ey/);
    },

    async claim() {
      ({ unitId, manager } = await rest.newBuilding(admin, "Elm"));
      const code = await rest.ok(
        201,
        rest.as(manager).post(`/units/${unitId}/codes`, { maxUses: 1 }),
      );
      assert.match(code.body.code, /^[2-9A-Z]{10}$/);
      assert.equal(code.body.maxUses, 1);
      const claim = await rest
        .as(resident)
        .post("/residencies", { unitId, relation: "tenant", code: code.body.code });
      assert.partialDeepStrictEqual(claim, {
        status: 201,
        body: { status: "verified", method: "code" },
      });
      assert.equal(claim.headers.get("location"), `/api/v1/residencies/${claim.body.id}`);
    },

    async report() {
      const requestId = "journey-request-0001";
      const created = await rest.as(resident).post(
        "/tickets",
        {
          unitId,
          category: "plumbing",
          title: "Leaking tap in the kitchen",
          description: "Water drips under the sink <b>all night</b>.",
        },
        { "x-request-id": requestId },
      );
      assert.partialDeepStrictEqual(created, {
        status: 201,
        body: { number: 1, status: "open", version: 1 },
      });
      assert.equal(created.headers.get("etag"), '"1"');
      ticketId = created.body.id;

      const residentClient = rest.as(resident);
      const findEffects = async () => {
        const [notifications, mails, hits, results] = await Promise.all([
          residentClient.get("/notifications?unread=true"),
          rest.as(admin).get(`/ops/deliveries?channel=email&to=${resident.email}`),
          residentClient.get("/search?q=leaking"),
          residentClient.get(`/ai/results?subjectType=ticket&subjectId=${ticketId}`),
        ]);
        const notification = notifications.body.items.find(
          (item: { template: string }) => item.template === "ticket_created",
        );
        const mail = mails.body.items.find((delivery: { subject: string }) =>
          /Ticket 1 received/.test(delivery.subject),
        );
        const triage = results.body.items.find(
          (result: { task: string }) => result.task === "triage",
        );
        return (
          notification &&
          mail &&
          hits.body.items[0] &&
          triage && { notification, hit: hits.body.items[0], triage }
        );
      };
      const effects = await rest.whenSettled(findEffects, "the effects of the ticket");
      assert.partialDeepStrictEqual(effects.hit, {
        type: "ticket",
        id: ticketId,
        title: "Leaking tap in the kitchen",
      });
      assert.partialDeepStrictEqual(effects.triage.triage, {
        category: "plumbing",
        priority: "high",
        sure: true,
      });
      assert.partialDeepStrictEqual(effects.triage, { provider: "local" });

      const eventId = effects.notification.causeEventId;
      const history = await rest.whenSettled(async () => {
        const { status, body } = await rest.as(admin).get(`/ops/events/${eventId}`);
        const doneConsumers = (body.consumers ?? []).filter(
          (consumer: { state: string }) => consumer.state === "done",
        );
        return status === 200 && doneConsumers.length >= 4 && body;
      }, "the event history with every consumer's result");
      assert.partialDeepStrictEqual(history, {
        eventType: "ticket.created",
        version: "v2",
        correlationId: requestId,
      });
      assert.deepEqual(
        history.consumers
          .map((consumer: { service: string }) => consumer.service)
          .filter(isBuiltIn)
          .sort(),
        ["ai", "analytics", "integrations", "notifications", "search", "stream"],
      );
    },

    async search() {
      const stranger = await rest.newPerson(admin, "Stranger");
      for (const q of ["leak", "kitch", "leeking", "TAP"]) {
        const residentSearch = await rest.as(resident).get(`/search?q=${q}`);
        assert.deepEqual([q, residentSearch.body.items.length], [q, 1]);
        assert.deepEqual((await rest.as(stranger).get(`/search?q=${q}`)).body.items, []);
      }
      const { items } = (await rest.as(manager).get("/search?q=night")).body;
      assert.ok(items[0].snippet.includes("&lt;b&gt;all <mark>night</mark>&lt;/b&gt;"));
      assert.deepEqual(
        (await rest.as(stranger).get(`/ai/results?subjectId=${ticketId}`)).body.items,
        [],
      );
      assert.partialDeepStrictEqual(await rest.as(stranger).get(`/tickets/${ticketId}`), {
        status: 404,
        body: { code: "NOT_FOUND" },
      });
    },

    async work() {
      const staffClient = rest.as(manager);
      const invalidAssignment = await staffClient.post(`/tickets/${ticketId}/assign`, {
        assigneeId: resident.id,
      });
      assert.partialDeepStrictEqual(invalidAssignment, {
        status: 422,
        body: { code: "ASSIGNEE_NOT_STAFF" },
      });
      const assigned = await staffClient.post(`/tickets/${ticketId}/assign`, {
        assigneeId: manager.id,
      });
      assert.partialDeepStrictEqual(assigned, {
        status: 200,
        body: { assigneeId: manager.id, version: 2 },
      });
      const illegalTransition = await staffClient.post(
        `/tickets/${ticketId}/transitions`,
        {
          to: "closed",
        },
      );
      assert.partialDeepStrictEqual(illegalTransition, {
        status: 409,
        body: { code: "ILLEGAL_TRANSITION" },
      });
      assert.deepEqual(illegalTransition.body.legal, [
        "in_progress",
        "deferred",
        "cancelled",
      ]);
      await rest.ok(
        200,
        staffClient.post(`/tickets/${ticketId}/transitions`, { to: "in_progress" }),
      );
      const missingResolution = await staffClient.post(
        `/tickets/${ticketId}/transitions`,
        {
          to: "resolved",
        },
      );
      assert.partialDeepStrictEqual(missingResolution, {
        status: 422,
        body: { errors: [{ path: "/resolution", message: "is required" }] },
      });
      const staleVersion = await staffClient.post(
        `/tickets/${ticketId}/transitions`,
        { to: "resolved", resolution: "New washer." },
        { "if-match": '"1"' },
      );
      assert.equal(staleVersion.status, 412);
      await rest.ok(
        200,
        staffClient.post(`/tickets/${ticketId}/transitions`, {
          to: "resolved",
          resolution: "New washer.",
        }),
      );
      const closed = await rest
        .as(resident)
        .post(`/tickets/${ticketId}/transitions`, { to: "closed" });
      assert.partialDeepStrictEqual(closed, {
        status: 200,
        body: { status: "closed", resolution: "New washer." },
      });
      await rest.whenSettled(
        async () =>
          (await rest.as(resident).get("/search?q=leaking")).body.items[0]?.status ===
          "closed",
        "the status in the search",
      );
      const notificationTitles = await rest.whenSettled(async () => {
        const { body } = await rest.as(resident).get("/notifications?unread=true");
        const titles = body.items.map(
          (notification: { title: string }) => notification.title,
        );
        return (
          titles.includes("Ticket 1 is resolved: Leaking tap in the kitchen") && titles
        );
      }, "the notification of the solution");
      assert.ok(
        notificationTitles.includes(
          "Ticket 1 is being worked on: Leaking tap in the kitchen",
        ),
      );
      const { body } = await rest.as(resident).post("/notifications/read-all");
      assert.ok(body.updated >= 4);
      assert.deepEqual(
        (await rest.as(resident).get("/notifications?unread=true")).body.items,
        [],
      );
    },
  };
}
