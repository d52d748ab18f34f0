/** House fees by REST: plan, preview, run, issue; many units at once, two managers at once, a crash in between. */

import { describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import type { Answer, Body } from "../../proof/world/product.ts";
import { waitFor } from "../../proof/world/waits.ts";
import { issueBatch } from "../../services/billing/house-fees/issue-run.ts";
import { camt } from "../support/camt.ts";
import { setUpFees } from "../support/fixtures/fees.ts";

const {
  broker,
  rest,
  admin,
  buildingId,
  unitId,
  manager,
  ann,
  as,
  newPlan,
  run,
  issued,
  numbers,
  withoutGaps,
} = await setUpFees();

const UNITS = 60;

describe("house fees", () => {
  it("are previewed, drafted, issued and shown to their payer", async () => {
    const plan = await newPlan({ payer: "tenant" });
    const preview = (
      await rest.ok(
        200,
        as(manager).get(`/charge-plans/${plan.id}/preview?period=2026-12`),
      )
    ).body;
    expect(preview).toMatchObject({
      total: 25_000,
      open: [],
      charges: [{ payerId: ann.id, name: "Ann", amount: 25_000 }],
    });
    const drafted = (await rest.ok(201, run(plan, "2026-12"))).body;
    expect(drafted).toMatchObject({ status: "draft", drafts: 1, issued: 0 });
    expect((await rest.ok(201, run(plan, "2026-12"))).body).toMatchObject({
      id: drafted.id,
      drafts: 1,
    });
    await rest.ok(200, as(manager).post(`/charge-runs/${drafted.id}/issue`));
    expect(await issued(drafted.id)).toMatchObject({ drafts: 0, issued: 1 });
    const [invoice] = (await as(ann).get("/invoices")).body.items;
    expect(invoice).toMatchObject({
      status: "issued",
      total: 25_000,
      rest: 25_000,
      period: { from: "2026-12-01", to: "2026-12-31" },
      reference: expect.stringMatching(/^RF/),
      buyer: { name: "Ann", address: "1 Lime Street, A1" },
    });
  });

  it("are paid by bank transfer: the statement finds its invoices once, the rest waits for a decision", async () => {
    const lines = [{ text: "Key", unitPrice: 1_000 }];
    const owe = async (): Promise<Body> => {
      const { id } = (
        await rest.ok(
          201,
          as(manager).post("/invoices", { buildingId, payerId: ann.id, lines }),
        )
      ).body;
      return (await rest.ok(200, as(manager).post(`/invoices/${id}/issue`))).body;
    };
    const [named, guessed, late] = [await owe(), await owe(), await owe()];
    const iban = "DE02120300000000202051";
    const upload = (file: string, name = "december.xml"): Promise<Answer> =>
      as(manager).call("POST", `/buildings/${buildingId}/statements?name=${name}`, file, {
        "content-type": "application/xml",
      });
    const transfers = (status: string): Promise<Body[]> =>
      waitFor(
        async () => {
          const { items } = (await as(manager).get(`/buildings/${buildingId}/transfers`))
            .body;
          return (
            items.every((one: Body) => one.status !== "new") &&
            items.filter((one: Body) => one.status === status)
          );
        },
        { message: "the transfers to be looked at" },
      );
    const restOf = async ({ id }: Body): Promise<number> =>
      (await as(ann).get(`/invoices/${id}`)).body.rest;
    const first = camt([
      { amount: "4.00", text: `Hausgeld ${named.reference}`, iban, name: "Ann" },
    ]);
    expect((await rest.ok(201, upload(first))).body).toMatchObject({
      transfers: 1,
      fresh: 1,
    });
    expect(await transfers("matched")).toMatchObject([
      { amount: 400, invoiceId: named.id, name: "Ann" },
    ]);
    expect(await restOf(named)).toBe(600);
    expect((await rest.ok(201, upload(first))).body).toMatchObject({ fresh: 0 });
    // The second transfer is matched by its known account and its amount, which only the first invoice has left.
    const second = camt([
      { amount: "4.00", text: `Hausgeld ${named.reference}`, iban, name: "Ann" },
      { amount: "6.00", iban, text: "the rest" },
      { amount: "77.00", text: "from a stranger" },
    ]);
    expect((await rest.ok(201, upload(second))).body).toMatchObject({
      transfers: 3,
      fresh: 2,
    });
    const [open] = await transfers("open");
    expect(open).toMatchObject({
      amount: 7_700,
      text: "from a stranger",
      invoiceId: null,
    });
    expect(await restOf(named)).toBe(0);
    const match = (id: string, invoiceId: string) =>
      as(manager).post(`/transfers/${id}/match`, { invoiceId });
    expect((await rest.ok(200, match(open?.id, guessed.id))).body.status).toBe("matched");
    expect(await restOf(guessed)).toBe(0);
    expect(await match(open?.id, late.id)).toMatchObject({
      status: 409,
      body: { code: "TRANSFER_SETTLED" },
    });
    const wrong = await upload("day;amount", "december.csv");
    expect(wrong).toMatchObject({ status: 422, body: { code: "STATEMENT_INVALID" } });
    expect(wrong.body.detail).toContain("Line 1");
    const mt940 = (day: string): string =>
      [
        ":20:STARTUMS",
        ":25:37040044/0532013000",
        `:60F:C${day}EUR0,`,
        `:61:${day}CR10,NTRFNONREF`,
        `:86:166?00GUTSCHRIFT?20SVWZ+${late.reference}?31${iban}?32Ann`,
        `:62F:C${day}EUR10,`,
      ].join("\r\n");
    expect((await rest.ok(201, upload(mt940("261228"), "a.sta"))).body.fresh).toBe(1);
    await waitFor(async () => (await restOf(late)) === 0, { message: "it to be paid" });
    expect(await upload(mt940("261220"), "b.sta")).toMatchObject({
      status: 409,
      body: { code: "STATEMENT_OTHER_FORM" },
    });
    const foreign = await upload(camt([], iban));
    expect(foreign).toMatchObject({
      status: 422,
      body: { code: "STATEMENT_OTHER_ACCOUNT" },
    });
    const sums = await broker.backbone
      .database("billing")
      .collection("postings")
      .aggregate([{ $group: { _id: "$currency", sum: { $sum: "$amount" } } }])
      .toArray();
    expect(sums).toEqual([{ _id: "EUR", sum: 0 }]);
  });

  it("of a building that is older than billing are there at once, and go by the shares of its list of units", async () => {
    const house = await rest.newBuilding(admin, "Oak");
    const [as, path] = [rest.as(house.manager), `/buildings/${house.buildingId}`];
    const settings = broker.backbone
      .database("billing")
      .collection<{ _id: string }>("settings");
    const told = async () =>
      (await settings.deleteOne({ _id: house.buildingId })).deletedCount === 1;
    await waitFor(told, { message: "billing to hear of the building, and to forget it" });
    expect((await rest.ok(200, as.get(`${path}/billing`))).body).toMatchObject({
      prefix: "INV",
      currency: null,
    });
    await rest.ok(200, as.patch(`${path}/billing`, { currency: "EUR" }));
    await rest.moveIn(ann, house.manager, house.unitId);
    await rest.ok(200, as.patch(`/units/${house.unitId}`, { share: 72 }));
    const other = (await rest.ok(201, as.post(`${path}/units`, { name: "A2" }))).body;
    const fee = {
      name: "Fee",
      basis: "share",
      amount: 1_000,
      interval: "month",
      from: "2026-01-01",
      payer: "tenant",
    };
    const { id } = (await rest.ok(201, as.post(`${path}/charge-plans`, fee))).body;
    const preview = () => as.get(`/charge-plans/${id}/preview?period=2026-12`);
    expect((await preview()).body).toMatchObject({
      code: "SHARE_MISSING",
      detail: expect.stringContaining("A2"),
    });
    await rest.ok(200, as.patch(`/units/${other.id}`, { share: 48 }));
    expect((await preview()).body.charges).toMatchObject([
      { payerId: ann.id, amount: 600 },
    ]);
  });

  it("refuse a plan of shares that are not 100 %, a foreign unit, two payers of one day", async () => {
    const plan = await newPlan({ basis: "share" });
    const put = (unit: object) =>
      as(manager).call("PUT", `/buildings/${buildingId}/fee-units`, {
        units: [{ unitId, ...unit }],
      });
    await rest.ok(200, put({ share: 9_000 }));
    expect(await run(plan, "2026-12")).toMatchObject({
      status: 409,
      body: { code: "SHARES_NOT_WHOLE" },
    });
    await rest.ok(200, put({ share: 10_000 }));
    await rest.ok(201, run(plan, "2026-12"));
    expect(await put({ unitId: newId() })).toMatchObject({
      status: 422,
      body: { code: "FEE_UNIT_UNKNOWN" },
    });
    const both = { holders: [{ name: "A" }, { name: "B", from: "2026-12-01" }] };
    expect(await put(both)).toMatchObject({
      status: 422,
      body: { code: "HOLDERS_OVERLAP" },
    });
    expect(await run(plan, "2026")).toMatchObject({
      status: 422,
      body: { code: "PERIOD_UNKNOWN" },
    });
  });

  it(`of ${UNITS} units are issued by two managers at once, through a crash, without a gap and none twice`, async () => {
    const now = new Date();
    const units = Array.from({ length: UNITS - 1 }, (_, index) => ({
      _id: newId(),
      buildingId,
      name: `B${index}`,
      nameKey: `b${index}`,
      floor: 1,
      version: 1,
      createdAt: now,
      updatedAt: now,
    }));
    await broker.backbone
      .database("residency")
      .collection<{ _id: string }>("units")
      .insertMany(units);
    const holders = [unitId, ...units.map(({ _id }) => _id)].map((id, index) => ({
      unitId: id,
      holders: [{ name: `Owner ${index}` }],
    }));
    await rest.ok(
      200,
      as(manager).call("PUT", `/buildings/${buildingId}/fee-units`, { units: holders }),
    );
    const plan = await newPlan();
    const [one, two] = await Promise.all([run(plan, "2027-01"), run(plan, "2027-01")]);
    expect([one?.status, two?.status]).toEqual([201, 201]);
    expect(one?.body.id).toBe(two?.body.id);
    const { id, drafts } = (await as(manager).get(`/charge-runs/${one?.body.id}`)).body;
    expect(drafts).toBe(UNITS);
    // A process issues one batch, and dies within the next.
    const store = broker.backbone.store("billing", {
      correlationId: newId(),
      actorId: "system:test",
    });
    await store.inTransaction((tx) => issueBatch(tx, { runId: id, buildingId }));
    const killed = store.inTransaction(async (tx) => {
      await issueBatch(tx, { runId: id, buildingId });
      throw new Error("killed");
    });
    await expect(killed).rejects.toThrow("killed");
    withoutGaps(await numbers());
    const since = performance.now();
    await Promise.all(
      [manager, admin].map((person) =>
        rest.ok(200, as(person).post(`/charge-runs/${id}/issue`)),
      ),
    );
    expect(await issued(id)).toMatchObject({ drafts: 0, issued: UNITS });
    console.info(`${UNITS} invoices in ${Math.round(performance.now() - since)} ms`);
    const found = await numbers();
    withoutGaps(found);
    expect(found.length).toBeGreaterThanOrEqual(UNITS);
  });
});
