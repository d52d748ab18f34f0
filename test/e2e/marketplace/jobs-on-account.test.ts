/**
 * Tests jobs on account, which a manager orders for the building itself: there is no card payment and no commission,
 * and the cost is booked only once.
 */
import { describe, expect, it } from "@jest/globals";
import { buildOfferLines } from "#harness/market";
import type { Body, Person } from "#harness/product";
import { toLocalDay } from "../../../services/billing/books/ledger/calendar.ts";
import { BOB, entry, message, payee, payment } from "../../support/bank-files.ts";
import { IBAN } from "../../support/camt.ts";
import { code, HOUR, setUpMarketplace } from "../../support/fixtures/marketplace.ts";

const {
  clock,
  rest,
  market,
  admin,
  buildingId,
  manager,
  olga,
  pat,
  listing,
  time,
  wait,
} = await setUpMarketplace();
const building = `/buildings/${buildingId}`;
const read = async (path: string, person = manager): Promise<Body> => {
  await clock.advance(0);
  return market.ok(200, rest.as(person).get(path));
};

async function acceptOfferOnAccount(customer: Person, amount: number, more: object = {}) {
  const { id } = await market.ok(
    201,
    market.request(customer, listing, { buildingId, ...more }),
  );
  await market.ok(
    200,
    rest
      .as(pat)
      .post(`/quotes/${id}/offers`, { lines: buildOfferLines(amount), ...time() }),
  );
  return rest
    .as(customer)
    .post(`/quotes/${id}/accept`, { offerVersion: 1, onAccount: true });
}
const order = async (amount: number, more?: object): Promise<string> =>
  (await market.ok(200, acceptOfferOnAccount(manager, amount, more))).jobId;
async function complete(jobId: string): Promise<void> {
  await market.ok(200, market.step(pat, jobId, "delivered"));
  await market.ok(200, market.step(manager, jobId, "completed"));
}
const findBill = async (jobId: string): Promise<Body> =>
  (await read(`${building}/job-bills`)).items.find(({ id }: Body) => id === jobId);

async function balances(): Promise<Record<string, number>> {
  const { lines } = await read(`${building}/balances`);
  return Object.fromEntries(
    lines.map(({ account, balance }: Body) => [account.split(":")[0], balance]),
  );
}
/** Returns a function that reports which balances have changed since this call, and by how much. */
async function trackBalances() {
  const before = await balances();
  return async () =>
    Object.fromEntries(
      Object.entries(await balances())
        .map(([account, balance]) => [account, balance - (before[account] ?? 0)])
        .filter(([, moved]) => moved !== 0),
    );
}

await market.ok(200, rest.as(manager).patch(`${building}/billing`, { iban: IBAN }));
/** Imports a bank statement with one outgoing payment, dated today. */
async function importDebit(amount: number, text: string, iban?: string): Promise<void> {
  const day = toLocalDay(clock(), "Europe/Berlin");
  const more = iban ? payee(iban) : "";
  const debit = entry(-amount / 100, { day, payments: [payment({ text, more })] });
  const file = Buffer.from(message(53, [debit]));
  await market.ok(
    201,
    rest.as(manager).call("POST", `${building}/statements?name=a.xml`, file),
  );
  await rest.settled();
}

describe('jobs that are billed to the building ("on account")', () => {
  it("the job is booked without upfront payment or commission, and cancelling it voids its bill", async () => {
    const { id: unitId } = (await read(`${building}/units`)).items[0];
    const asked = {
      unitId,
      category: "plumbing",
      title: "A tap",
      description: "It drips.",
    };
    const ticket = await market.ok(201, rest.as(olga).post("/tickets", asked));
    const jobId = await order(40_000, { ticketId: ticket.id });
    await wait(HOUR);
    const job = await read(`/jobs/${jobId}`);
    expect(job).toMatchObject({
      status: "booked",
      onAccount: true,
      commission: 0,
      paymentId: null,
      payBefore: null,
      contact: { name: expect.any(String) },
    });
    expect((await read(`/payments?subjectId=${job.quoteId}`)).items).toEqual([]);
    expect((await read(`/tickets/${ticket.id}`)).status).toBe("in_progress");
    const listTemplates = async (person: Person): Promise<string[]> =>
      (await read("/notifications?limit=100", person)).items.map(
        ({ template }: Body) => template,
      );
    expect(await listTemplates(olga)).toContain("visit_booked");
    expect(await listTemplates(pat)).toContain("job_booked");
    expect(await listTemplates(pat)).not.toContain("quote_accepted");

    await market.ok(200, market.step(pat, jobId, "cancelled", "I am ill."));
    expect(await findBill(jobId)).toMatchObject({ status: "void", amount: 0 });
    expect(await balances()).toEqual({});
    const [cancelled] = (await read("/notifications")).items.filter(
      ({ subject }: Body) => subject?.id === jobId,
    );
    expect(cancelled.template).toBe("job_status_changed");
    expect(cancelled.body).not.toContain("400");
  });

  it("only a manager can accept an offer at the building's expense", async () => {
    expect(await code(acceptOfferOnAccount(olga, 100))).toBe(
      "403 ON_ACCOUNT_MANAGERS_ONLY",
    );
  });

  it("a manager can mark a bill as paid by choosing debits that cover it", async () => {
    const moved = await trackBalances();
    const jobId = await order(9_000);
    await complete(jobId);
    await importDebit(4_000, "First part");
    await clock.advance(0);
    async function settle() {
      const { items } = await read(`/job-bills/${jobId}/debits`);
      const transferIds = items.map(({ id }: Body) => id);
      return rest.as(manager).post(`/job-bills/${jobId}/settle`, { transferIds });
    }
    expect(await code(settle())).toBe("409 BILL_NOT_DEBITED");
    await importDebit(5_000, "Second part");
    expect((await market.ok(200, settle())).status).toBe("paid");
    expect(await code(settle())).toBe("409 BILL_NOT_OPEN");
    expect(await moved()).toEqual({ outgoing: 9_000, bank: -9_000 });
  });

  it("the cost is booked on completion, and not again when a bank statement shows the payment", async () => {
    const moved = await trackBalances();
    const jobId = await order(40_000);
    await complete(jobId);
    expect(await moved()).toEqual({ outgoing: 40_000, payable: -40_000 });
    await importDebit(40_000, "Insurance");
    const [insurance] = (await read(`${building}/transfers?direction=out`)).items;
    expect(insurance.held).toBe("bill");
    await market.ok(200, rest.as(manager).post(`/transfers/${insurance.id}/ignore`));
    const { status, reference } = await findBill(jobId);
    expect(status).toBe("open");
    await importDebit(40_000, `Invoice 17, ${reference.toLowerCase()}`);
    expect(await moved()).toEqual({ outgoing: 80_000, bank: -80_000 });
    expect((await findBill(jobId)).status).toBe("paid");

    const [{ id }] = (await read(`${building}/statements`)).items;
    await market.ok(
      200,
      rest.as(manager).post(`/statements/${id}/withdraw`, { reason: "The wrong file." }),
    );
    expect((await findBill(jobId)).status).toBe("open");
    expect(await moved()).toEqual({ outgoing: 80_000, bank: -40_000, payable: -40_000 });
    await importDebit(40_000, reference);
    expect(await moved()).toEqual({ outgoing: 80_000, bank: -80_000 });
  });

  it("an advance payment to the tradesperson's bank account settles only one of two equal jobs", async () => {
    await market.ok(
      200,
      rest.as(pat).call("PUT", "/payout-account", { holder: "Pat", iban: BOB }),
    );
    const moved = await trackBalances();
    const jobs = [await order(7_000), await order(7_000)];
    await importDebit(7_000, "Advance", BOB);
    for (const jobId of jobs) await complete(jobId);
    expect(await moved()).toEqual({ outgoing: 14_000, payable: -7_000, bank: -7_000 });
  });

  it("the cost is reversed when the building wins a dispute", async () => {
    const moved = await trackBalances();
    const jobId = await order(3_000);
    await complete(jobId);
    await market.ok(200, market.step(manager, jobId, "disputed", "It still drips."));
    expect(await moved()).toEqual({ outgoing: 3_000, payable: -3_000 });
    await market.ok(200, market.step(admin, jobId, "cancelled", "Not repaired."));
    expect(await moved()).toEqual({});
  });
});
