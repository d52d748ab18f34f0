/** Tests the guide's example through the REST API, from registration to a closed ticket and the expiry of old data. */
import { describe, expect, it } from "@jest/globals";
import { hasOutbox } from "#backbone/contracts";
import { OUTBOX } from "#backbone/operations";
import { createTicketJourney } from "#harness/ticket-journey";
import { BACKBONE_RETENTION } from "#shared/domain/retention";
import type { RetentionReport } from "#shared/operations/retention";
import { contracts } from "../../../services/contracts.ts";
import { openProduct } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { findExpiringCollections } from "../../support/years-later.ts";

const { world, broker, rest, admin, journey } = await setUp(async (defer) => {
  const { world, broker, rest, admin } = await openProduct(defer, {
    DEAD_LETTER_RETENTION_DAYS: 1,
    NOTIFICATION_RETENTION_DAYS: 365,
  });
  const journey = createTicketJourney(rest, admin);
  return { world, broker, rest, admin, journey };
});

describe("life of a ticket, end to end", () => {
  it("a person registers, verifies the e-mail address with the mailed token, and logs in", () =>
    journey.register());

  it("a manager creates an access code, and the resident claims the unit with it", () =>
    journey.claim());

  it("a new ticket can be read immediately, and is then indexed for search, triaged by the AI and announced in notifications", () =>
    journey.report());

  it("search matches prefixes and typos, escapes HTML, and hides the ticket from unauthorized users", () =>
    journey.search());

  it("an operator can see which data is due for deletion, and preview the effect of another retention period", async () => {
    const ask = async (query = ""): Promise<RetentionReport[]> => {
      const { body } = await rest.ok(200, rest.as(admin).get(`/ops/retention${query}`));
      expect(body.unavailable).toEqual([]);
      return body.items;
    };
    const all = await ask();
    // Every collection needs a description in its contract, because docs/operators/privacy.md is generated from those
    // descriptions.
    expect(all.filter(({ what, collection }) => what === collection)).toEqual([]);
    expect(all.filter(({ goes, keptDays }) => goes > 0 && keptDays === 365)).toEqual([]);
    const shorter = await ask("?setting=NOTIFICATION_RETENTION_DAYS&days=1");
    expect(shorter.map(({ collection }) => collection)).toEqual([
      "deliveries",
      "notifications",
    ]);
    expect(await rest.as(admin).get("/ops/retention?days=0")).toMatchObject({
      status: 422,
    });
    expect(await rest.as(journey.resident).get("/ops/retention")).toMatchObject({
      status: 403,
    });
  });

  it("the ticket is assigned, worked on, resolved and closed, and an illegal transition lists the legal ones", () =>
    journey.work());

  it("years later, only data with a declared retention period has expired, and invoices, ledger and audit data remain", async () => {
    await broker.stop();
    const all = await findExpiringCollections(world.client, world.env.DB_PREFIX, {
      "billing/dead_letters": { status: "open" },
      "notifications/notifications": { settledAt: null },
    });
    const gone = all.filter((path) => !path.endsWith("/backbone.locks"));
    // The outbox is left out, because the relay deletes its published events (see test/integration/retention.test.ts).
    const commonCollections = Object.keys(BACKBONE_RETENTION).filter(
      (name) => name !== OUTBOX,
    );
    const named = contracts
      .filter((one) => one.processing ?? hasOutbox(one))
      .flatMap(({ service, processing }) =>
        [...commonCollections, ...Object.keys(processing?.expires ?? {})].map(
          (name) => `${service}/${name}`,
        ),
      );
    expect(gone).toEqual([...named, "gateway/rate_limits"].sort());
    expect(gone.filter((path) => path.startsWith("billing/"))).toEqual(
      [...commonCollections, "webhook_refusals", "webhooks"]
        .map((name) => `billing/${name}`)
        .sort(),
    );
  });
});
