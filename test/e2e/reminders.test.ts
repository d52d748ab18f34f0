/** Finding invoices, and reminders for those that took an unusual way. */
import { describe, expect, it } from "@jest/globals";
import { DAY_MS, newId } from "#backbone/basics";
import { JOBS, OUTBOX } from "#backbone/operations";
import type { Body } from "../../proof/world/product.ts";
import { setUpInvoicing } from "../support/fixtures/invoicing.ts";

const { clock, till, rest, buildingId, unitId, manager, other, ann, bob, draft, issue } =
  await setUpInvoicing();
const stored = (name: string) =>
  till.broker.backbone.database("billing").collection<Body>(name);

const issued = async (more: object = {}): Promise<Body> => issue((await draft(more)).id);
const post = async (path: string, body?: object): Promise<Body> => {
  const answer = await rest.as(manager).post(path, body);
  expect(answer.status).toBeLessThan(300);
  return answer.body;
};
const remindOn = (reminderDays: number[], reminderFees: number[] = []) =>
  rest.ok(
    200,
    rest
      .as(manager)
      .patch(`/buildings/${buildingId}/billing`, { reminderDays, reminderFees }),
  );
async function wait(days: number): Promise<void> {
  await clock.advance(days * DAY_MS);
  await rest.renew(manager, ann);
}
/** Level and fee of each reminder so far. */
async function remindersOf({ id }: Body): Promise<number[][]> {
  await clock.advance(0);
  const rows = await stored(OUTBOX)
    .find({ eventType: "invoice.overdue", "meta.aggregateId": id })
    .toArray();
  return rows
    .map(({ body }) => JSON.parse(body).payload)
    .map(({ level, fee }) => [level, fee])
    .sort();
}

describe("the list of invoices", () => {
  it("is filtered by flat, payer, number, dates and statuses, within what one may see", async () => {
    const first = await issued();
    await clock.advance(1_000);
    const buyer = { name: "Cem", address: "Lime Street 1" };
    const [second, third] = [await issued({ payerId: undefined, buyer }), await draft()];
    // As a run of house fees sets it.
    await stored("invoices").updateOne({ _id: second.id }, { $set: { unitId } });
    const found = async (query: string, person = manager): Promise<string[]> =>
      (await rest.ok(200, rest.as(person).get(`/invoices?${query}`))).body.items.map(
        ({ id }: Body) => id,
      );
    const expected: [string, Body[]][] = [
      ["status=draft", [third]],
      ["status=draft,issued", [third, second, first]],
      ["status=paid,overdue", []],
      [`unitId=${unitId}`, [second]],
      [`payerId=${ann.id}`, [third, first]],
      [`payerId=${ann.id}&status=issued`, [first]],
      [`number=${first.number.toLowerCase()}`, [first]],
      [`issuedFrom=${second.issuedAt}`, [second]],
      [`issuedTo=${second.issuedAt}`, [first]],
      [`dueFrom=${first.dueAt}`, [second, first]],
      [`dueTo=${first.dueAt}`, []],
    ];
    for (const [query, invoices] of expected)
      expect([query, await found(query)]).toEqual([query, invoices.map(({ id }) => id)]);
    expect(await found(`payerId=${ann.id}`, ann)).toEqual([first.id]);
    for (const stranger of [bob, other])
      expect(await found(`payerId=${ann.id}&number=${first.number}`, stranger)).toEqual(
        [],
      );
    expect((await rest.as(manager).get("/invoices?status=issued,late")).status).toBe(422);
    // It would share Ann's reminders.
    await post(`/invoices/${first.id}/credit-notes`, { reason: "A mistake." });
  });
});

describe("reminders", () => {
  it("reach an invoice that was overdue before they were switched on, one at a time", async () => {
    const invoice = await issued();
    await wait(60);
    await remindOn([3, 10], [0, 250]);
    expect(await remindersOf(invoice)).toEqual([[1, 0]]);
    await wait(5);
    expect(await remindersOf(invoice)).toHaveLength(1);
    await wait(3);
    expect(await remindersOf(invoice)).toEqual([
      [1, 0],
      [2, 250],
    ]);
  });

  it("reach a reopened invoice, and repeat the last one without a second fee", async () => {
    await remindOn([3], [250]);
    const invoice = await issued();
    const pay = (): Promise<Body> =>
      post(`/invoices/${invoice.id}/receipts`, {
        way: "cash",
        day: invoice.issuedAt.slice(0, 10),
      });
    const reverse = ({ id }: Body) =>
      post(`/receipts/${id}/reverse`, { reason: "A mistake." });
    await wait(2);
    const receipt = await pay();
    await wait(30);
    await reverse(receipt);
    await wait(2);
    expect(await remindersOf(invoice)).toEqual([[1, 250]]);
    await reverse(await pay());
    await wait(2);
    await wait(30);
    expect(await remindersOf(invoice)).toEqual([
      [1, 0],
      [1, 250],
    ]);
  });

  it("wait while a payment is processing", async () => {
    await remindOn([3]);
    const invoice = await issued();
    const { body } = await rest.as(ann).post(`/invoices/${invoice.id}/pay`);
    await clock.advance(0);
    // The sandbox has no method that takes days, so the payment is held in that state.
    const payment = { _id: body.id };
    await stored(JOBS).deleteMany({ "data.paymentId": body.id });
    await stored("payments").updateOne(payment, { $set: { status: "processing" } });
    await wait(20);
    expect(await remindersOf(invoice)).toEqual([]);
    await stored("payments").updateOne(payment, { $set: { status: "failed" } });
    await wait(2);
    expect(await remindersOf(invoice)).toEqual([[1, 0]]);
  });
});

describe("an invoice that an earlier release made due at noon", () => {
  it("is overdue only when that day has ended", async () => {
    const { id, dueAt } = await issued();
    const noon = new Date(Date.parse(dueAt) - DAY_MS / 2);
    await stored("invoices").updateOne({ _id: id }, { $set: { dueAt: noon } });
    await till.broker.backbone
      .store("billing", { actorId: "system:billing" })
      .inTransaction((tx) =>
        tx.schedule({
          kind: "invoices-due",
          key: newId(),
          data: { buildingId },
          dueAt: noon,
        }),
      );
    const read = async (): Promise<Body> =>
      (await rest.as(manager).get(`/invoices/${id}`)).body;
    await wait((noon.getTime() - clock().getTime()) / DAY_MS + 0.1);
    expect(await read()).toMatchObject({ status: "issued", dueAt });
    await wait(0.5);
    expect((await read()).status).toBe("overdue");
  });
});
