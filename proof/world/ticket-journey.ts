/** The guide's example through REST only: one ticket's life cycle, step by step. A step throws if it fails. */
import assert from "node:assert/strict";
import type { Person, Rest } from "./product.ts";

export interface TicketJourney {
  /** Available after `register`. */
  readonly resident: Person;
  /** Registers, verifies the e-mail address with the mailed token, and logs in. */
  register(): Promise<void>;
  /** A manager gives out a code, and the resident claims the unit with it. */
  claim(): Promise<void>;
  /** Creates the ticket, then waits for its notifications, search hit, AI triage and event history. */
  report(): Promise<void>;
  /** Checks that search matches prefixes and typos, escapes HTML, and hides other people's tickets. */
  search(): Promise<void>;
  /** Assigns, starts, resolves and closes the ticket, and checks that an illegal transition lists the legal ones. */
  work(): Promise<void>;
}

export function ticketJourney(rest: Rest, admin: Person): TicketJourney {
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
        password: "a long enough password",
        displayName: "Mary",
      });
      assert.equal(registered.status, 201);
      assert.partialDeepStrictEqual(registered.body, {
        email: "mary@example.com",
        emailVerified: false,
        version: 1,
      });
      assert.doesNotMatch(JSON.stringify(registered.body), /password|hash/i);
      const early = await rest.post("/auth/login", {
        email: "mary@example.com",
        password: "a long enough password",
      });
      assert.partialDeepStrictEqual(early, {
        status: 403,
        body: { code: "EMAIL_NOT_VERIFIED" },
      });
      const token = await rest.mailedToken(admin, "mary@example.com");
      assert.equal((await rest.post("/auth/verify-email", { token })).status, 200);
      resident = await rest.login("mary@example.com", "a long enough password");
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

      const as = rest.as(resident);
      const everything = async () => {
        const [inApp, mails, hits, results] = await Promise.all([
          as.get("/notifications?unread=true"),
          rest.as(admin).get(`/ops/deliveries?channel=email&to=${resident.email}`),
          as.get("/search?q=leaking"),
          as.get(`/ai/results?subjectType=ticket&subjectId=${ticketId}`),
        ]);
        const notification = inApp.body.items.find(
          (one: { template: string }) => one.template === "ticket_created",
        );
        const mail = mails.body.items.find((one: { subject: string }) =>
          /Ticket 1 received/.test(one.subject),
        );
        const triage = results.body.items.find(
          (one: { task: string }) => one.task === "triage",
        );
        return (
          notification &&
          mail &&
          hits.body.items[0] &&
          triage && { notification, hit: hits.body.items[0], triage }
        );
      };
      const found = await rest.whenSettled(everything, "the effects of the ticket");
      assert.partialDeepStrictEqual(found.hit, {
        type: "ticket",
        id: ticketId,
        title: "Leaking tap in the kitchen",
      });
      assert.partialDeepStrictEqual(found.triage.triage, {
        category: "plumbing",
        priority: "high",
        sure: true,
      });
      assert.partialDeepStrictEqual(found.triage, { provider: "local" });

      const eventId = found.notification.causeEventId;
      const history = await rest.whenSettled(async () => {
        const { status, body } = await rest.as(admin).get(`/ops/events/${eventId}`);
        const done = (body.consumers ?? []).filter(
          (one: { state: string }) => one.state === "done",
        );
        return status === 200 && done.length >= 4 && body;
      }, "the event history with every consumer's result");
      assert.partialDeepStrictEqual(history, {
        eventType: "ticket.created",
        version: "v2",
        correlationId: requestId,
      });
      assert.deepEqual(
        history.consumers.map((one: { service: string }) => one.service).sort(),
        ["ai", "analytics", "integrations", "notifications", "search", "stream"],
      );
    },

    async search() {
      const stranger = await rest.newPerson(admin, "Stranger");
      for (const q of ["leak", "kitch", "leeking", "TAP"]) {
        const mine = await rest.as(resident).get(`/search?q=${q}`);
        assert.deepEqual([q, mine.body.items.length], [q, 1]);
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
      const staff = rest.as(manager);
      const wrong = await staff.post(`/tickets/${ticketId}/assign`, {
        assigneeId: resident.id,
      });
      assert.partialDeepStrictEqual(wrong, {
        status: 422,
        body: { code: "ASSIGNEE_NOT_STAFF" },
      });
      const assigned = await staff.post(`/tickets/${ticketId}/assign`, {
        assigneeId: manager.id,
      });
      assert.partialDeepStrictEqual(assigned, {
        status: 200,
        body: { assigneeId: manager.id, version: 2 },
      });
      const illegal = await staff.post(`/tickets/${ticketId}/transitions`, {
        to: "closed",
      });
      assert.partialDeepStrictEqual(illegal, {
        status: 409,
        body: { code: "ILLEGAL_TRANSITION" },
      });
      assert.deepEqual(illegal.body.legal, ["in_progress", "deferred", "cancelled"]);
      await rest.ok(
        200,
        staff.post(`/tickets/${ticketId}/transitions`, { to: "in_progress" }),
      );
      const bare = await staff.post(`/tickets/${ticketId}/transitions`, {
        to: "resolved",
      });
      assert.partialDeepStrictEqual(bare, {
        status: 422,
        body: { errors: [{ path: "/resolution", message: "is required" }] },
      });
      const stale = await staff.post(
        `/tickets/${ticketId}/transitions`,
        { to: "resolved", resolution: "New washer." },
        { "if-match": '"1"' },
      );
      assert.equal(stale.status, 412);
      await rest.ok(
        200,
        staff.post(`/tickets/${ticketId}/transitions`, {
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
      const told = await rest.whenSettled(async () => {
        const { body } = await rest.as(resident).get("/notifications?unread=true");
        const titles = body.items.map((one: { title: string }) => one.title);
        return titles.includes("Ticket 1 is resolved") && titles;
      }, "the notification of the solution");
      assert.ok(told.includes("Ticket 1 is being worked on"));
      const { body } = await rest.as(resident).post("/notifications/read-all");
      assert.ok(body.updated >= 4);
      assert.deepEqual(
        (await rest.as(resident).get("/notifications?unread=true")).body.items,
        [],
      );
    },
  };
}
