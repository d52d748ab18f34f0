/** Creates a building with years of house fees, in which every invoice of the last month has a credit note. */
import { newId } from "#backbone/basics";
import type { World } from "#harness/cluster";
import { seedFees } from "#harness/fee-house";
import type { ApiResponse, Body, Rest } from "#harness/product";
import { waitFor } from "#harness/waits";

const NOTE_AMOUNT = 2_000;

/**
 * Only the last month is issued through the API. The other invoices and the credit notes are written in the database,
 * which saves minutes of rendering PDFs.
 * @returns the building, and the two jobs that are measured in it
 */
export async function seedCreditedFees(
  world: World,
  rest: Rest,
  { flats, months }: { flats: number; months: number },
) {
  const { buildingId, manager } = await rest.newBuilding(
    await rest.admin(),
    `Of${flats}`,
  );
  await seedFees(rest, { buildingId, manager }, { flats, months: 1 });
  const db = world.client.db(`${world.env.DB_PREFIX}_billing`);
  const invoices = db.collection<Body>("invoices");
  const runs = db.collection<Body>("charge_runs");
  await waitFor(() => runs.findOne({ buildingId, status: "issued" }), {
    deadlineMs: 120_000,
    message: "the issued fees",
  });
  const { _id: runId, planId, period } = await runs.findOne({ buildingId });
  const send = (method: string, path: string, body?: object): Promise<ApiResponse> =>
    rest.as(manager).call(method, path, body);
  const planPath = `/charge-plans/${planId}`;
  await db
    .collection<Body>("charge_plans")
    .updateOne({ _id: planId }, { $set: { from: "2020-01-01" } });
  for (let monthsBack = 1; monthsBack < months; monthsBack++) {
    const month = Temporal.PlainYearMonth.from(period).subtract({ months: monthsBack });
    await rest.ok(201, send("POST", `${planPath}/runs`, { period: month.toString() }));
  }
  await invoices.updateMany({ buildingId, status: "draft" }, [
    { $set: { status: "paid", paid: "$total", number: "$_id", issuedAt: "$createdAt" } },
  ]);
  await runs.updateMany({ buildingId }, { $set: { status: "issued" } });
  const fees = await invoices.find({ runId }).toArray();
  await invoices.insertMany(
    fees.map(({ runId, unitId, period, source, ...fee }) => ({
      ...fee,
      _id: newId(),
      kind: "credit_note",
      number: `CN-${fee.number}`,
      total: NOTE_AMOUNT,
      taxes: [{ ...fee.taxes[0], gross: NOTE_AMOUNT, net: NOTE_AMOUNT }],
      corrects: { id: fee._id, number: fee.number },
    })),
  );
  await invoices.updateMany({ runId }, { $set: { credited: NOTE_AMOUNT } });
  await rest.ok(200, send("PATCH", planPath, { amount: fees[0].total + NOTE_AMOUNT }));
  const [contact] = (await send("GET", `/buildings/${buildingId}/contacts`)).body.items;
  let phoneNumber = 493023125000;
  const phone = (): Promise<ApiResponse> =>
    send("PATCH", `/contacts/${contact.id}`, { phone: `+${phoneNumber++}` }).finally(
      world.settled,
    );
  // The building's first check reads all invoices.
  await rest.ok(200, phone());
  return {
    buildingId,
    manager,
    corrections: () =>
      send("GET", `/buildings/${buildingId}/fee-corrections?runId=${runId}`),
    phone,
  };
}
