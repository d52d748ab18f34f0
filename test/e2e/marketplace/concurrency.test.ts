/**
 * Tests concurrent marketplace requests on three nodes: payments, jobs and reserved hours stay consistent in any order.
 */
import { describe, expect, it } from "@jest/globals";
import type { Db } from "mongodb";
import { createTestClock } from "#harness/clock";
import { buildOfferLines, buildWorkSlot, Market } from "#harness/market";
import { startProductWithPayments } from "#harness/paying";
import {
  type ApiResponse,
  type Body,
  createProductWorld,
  type Person,
  type Rest,
  startProduct,
} from "#harness/product";
import { waitFor } from "#harness/waits";
import { checkDeals } from "../../proof/faults/lib/deals.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const MINUTE = 60_000;

const clock = createTestClock();

const { world, till, market, nodes, olga, pat, listing } = await setUp(async (defer) => {
  // The timeout is long, because the tests check who wins, not how fast a busy machine is.
  const world = await createProductWorld({ REQUEST_TIMEOUT_MS: 60_000 });
  defer(() => world.dispose());
  const till = await startProductWithPayments(world, {
    clock,
    services: ["billing", "marketplace", "tickets"],
  });
  defer(() => till.close());
  const { env } = till;
  const others = [
    await startProduct(world, {
      clock,
      env,
      services: ["billing", "marketplace", "tickets"],
    }),
    await startProduct(world, {
      clock,
      env,
      services: ["billing", "marketplace", "tickets"],
    }),
  ];
  const nodes: Rest[] = [till.rest, ...others.map(({ rest }) => rest)];
  const market = new Market(till);
  const admin = await till.rest.admin();
  const { buildingId, manager, unitId } = await till.rest.newBuilding(admin, "Lime");
  const [olga, pat] = [
    await till.rest.newPerson(admin, "Olga"),
    await till.rest.newPerson(admin, "Pat"),
  ];
  await till.rest.moveIn(olga, manager, unitId);
  const { listing } = await market.provider(pat, manager, buildingId);
  return { world, till, market, nodes, olga, pat, listing };
});

describe("concurrent marketplace requests", () => {
  const collection = (service: string, name: string) =>
    world.client.db(`${world.env.DB_PREFIX}_${service}`).collection<Body>(name);
  /** Returns a client for the person. Consecutive indexes use different nodes. */
  const viaNode = (index: number, person: Person): Rest =>
    (nodes[index % nodes.length] as Rest).as(person);

  it("200 concurrent acceptances of offers for the same time slot create one job and one payment", async () => {
    const { id } = await market.offered(olga, pat, listing, buildWorkSlot(clock(), 48));
    const ids = await market.copies(world, id, 200);
    const answers = await Promise.all(
      ids.map((quoteId, index) =>
        viaNode(index, olga).post(`/quotes/${quoteId}/accept`, { offerVersion: 1 }),
      ),
    );
    const counted = Map.groupBy(
      answers,
      ({ status, body }: ApiResponse) => `${status} ${body.code ?? body.status}`,
    );
    const outcomeCounts = Object.fromEntries(
      [...counted].map(([outcome, all]) => [outcome, all.length]),
    );
    expect(outcomeCounts).toEqual({ "200 accepted": 1, "409 HOURS_TAKEN": 199 });
    expect(await collection("marketplace", "work").countDocuments()).toBe(1);
    const won = answers.find(({ status }) => status === 200)?.body;
    await market.paid(olga, { quoteId: won.id });
    await market.becomes(olga, won.jobId, "booked");
    expect(
      await collection("billing", "payments").countDocuments({ "subject.type": "quote" }),
    ).toBe(1);
  });

  it("after random concurrent actions every job is paid, every payment has a job or a refund, and no slot is booked twice", async () => {
    const hours = Array.from({ length: 4 }, (_, index) =>
      buildWorkSlot(clock(), 96 + index, 2),
    );
    const { id } = await market.offered(olga, pat, listing, hours[0] ?? {});
    const ids = await market.copies(world, id, 12);
    let seed = 7;
    /** The generator is seeded, so that runs are repeatable. */
    const random = (below: number): number => {
      seed = (seed * 48_271) % 2_147_483_647;
      return seed % below;
    };
    const steps: ((quoteId: string, node: number) => Promise<unknown>)[] = [
      (quoteId, node) =>
        viaNode(node, pat).post(`/quotes/${quoteId}/offers`, {
          lines: buildOfferLines(1_000),
          ...hours[random(4)],
        }),
      (quoteId, node) =>
        viaNode(node, olga).post(`/quotes/${quoteId}/counter`, { amount: 900 }),
      (quoteId, node) =>
        viaNode(node, olga).post(`/quotes/${quoteId}/accept`, {
          offerVersion: 1 + random(2),
        }),
      (quoteId, node) =>
        viaNode(node, olga).post(`/quotes/${quoteId}/accept`, { offerVersion: 1 }),
      (quoteId, node) =>
        viaNode(node, random(2) === 0 ? olga : pat).post(`/quotes/${quoteId}/withdraw`),
      async (quoteId, node) => {
        const [payment] = (
          await viaNode(node, olga).get(`/payments?subjectId=${quoteId}`)
        ).body.items;
        const confirmed =
          payment &&
          (await viaNode(node, olga).post(`/payments/${payment.id}/confirm`)).body;
        if (confirmed?.payUrl) await till.pay(confirmed.payUrl);
      },
      async (_, node) => {
        const { items } = (await viaNode(node, olga).get("/jobs?status=booked")).body;
        if (items[0])
          await viaNode(node, olga).post(`/jobs/${items[0].id}/transitions`, {
            to: "cancelled",
          });
      },
    ];
    for (let round = 0; round < 12; round++)
      await Promise.all(
        Array.from({ length: 12 }, (_, node) =>
          steps[random(steps.length)]?.(ids[random(ids.length)] as string, node),
        ),
      );
    // Advances the clock past the payment deadline, so that unpaid jobs release their hours.
    await clock.advance(30 * MINUTE);
    const settled = async (): Promise<boolean> => {
      const pending = await collection("marketplace", "work").countDocuments({
        status: "payment_pending",
      });
      const open = { status: { $in: ["initiated", "requires_action", "processing"] } };
      return (
        pending + (await collection("billing", "payments").countDocuments(open)) === 0
      );
    };
    await waitFor(settled, { message: "all payments to end", deadlineMs: 60_000 });

    const paid = await collection("billing", "payments").countDocuments({
      status: "succeeded",
    });
    expect(paid).toBeGreaterThan(1);
    const [billing, marketplace] = ["billing", "marketplace"].map((name) =>
      world.client.db(`${world.env.DB_PREFIX}_${name}`),
    ) as [Db, Db];
    let faults: string[] = [];
    const agree = async (): Promise<boolean> => {
      faults = await checkDeals(billing, marketplace);
      return faults.length === 0;
    };
    await waitFor(agree, {
      message: () => `jobs, hours and money to agree: ${faults.join(" ")}`,
    });
  });
});
