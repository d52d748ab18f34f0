/**
 * Adds the data about work and money that releases have from format 14 on: false alarms, missed deadlines whose priority
 * has changed, a cancelled timer, a reopened room, a read notification, bank entries that wait or confirm a record,
 * and an opening balance that contains a receipt.
 */
import type { World } from "#harness/cluster";
import type { Body } from "#harness/product";
import { camt } from "../camt.ts";
import { book, type House, reportUnmarked, send } from "./activity.ts";
import type { Office } from "./books.ts";
import { orderForBuilding } from "./records.ts";

const day = "2080-01-09";

export async function addFollowUps(
  house: House,
  office: Office,
  world: World,
): Promise<void> {
  await endFalseAlarms(house);
  await missDeadlines(house, office, world);
  await cancelTimer(house);
  await reopenRoom(house);
  await readNotification(house);
  await reconcileRecords(office);
  await confirmPayout(house, office);
  await openAfterReceipt(house);
  await office.quiet();
}

async function endFalseAlarms(house: House): Promise<void> {
  for (const [place, resolve] of [
    ["hall", false],
    ["lift", true],
  ]) {
    const { id } = await reportUnmarked(house, `It smells of gas in the ${place}`);
    await send(house, house.people.staff, `POST /tickets/${id}/false-alarm`, {
      message: "It was fresh paint.",
      resolve,
    });
  }
}

/** Raises the priority of two overdue tickets, and then lowers that of one, which gives it new deadlines. */
async function missDeadlines(
  house: House,
  { quiet }: Office,
  { client, env }: World,
): Promise<void> {
  const { staff } = house.people;
  async function missDeadline(title: string): Promise<string> {
    const { id } = await reportUnmarked(house, title);
    // The shortest target is 15 minutes, and the recording can't wait that long.
    const now = new Date();
    await client
      .db(`${env.DB_PREFIX}_tickets`)
      .collection<{ _id: string }>("tickets")
      .updateOne(
        { _id: id },
        { $set: { "sla.first_response.dueAt": now, "sla.solution.dueAt": now } },
      );
    await send(house, staff, `PATCH /tickets/${id}`, { priority: "high" });
    return id;
  }
  await missDeadline("The bell is silent");
  const id = await missDeadline("The letterbox rattles");
  await quiet();
  await send(house, staff, `PATCH /tickets/${id}`, { priority: "low" });
}

async function cancelTimer(house: House): Promise<void> {
  const { admin } = house.people;
  const { id } = await reportUnmarked(house, "The doormat is worn");
  const { body } = await house.rest.as(admin).get(`/ops/jobs/waiting?kind=sla&key=${id}`);
  const [{ service, kind, key }] = body.items;
  const decision = { service, kind, key, reason: "It needs no reminder." };
  await send(house, admin, "POST /ops/jobs/waiting/cancel", decision);
}

async function reopenRoom(house: House): Promise<void> {
  const { manager } = house.people;
  const { resourceId, from } = await book(house, "Studio", 0);
  await send(house, manager, `PATCH /resources/${resourceId}`, {
    exceptions: [{ date: from.slice(0, 10), hours: [] }],
    affected: "keep",
    reason: "The walls are being painted.",
  });
  await send(house, manager, `PATCH /resources/${resourceId}`, { exceptions: [] });
}

async function readNotification(house: House): Promise<void> {
  const { resident } = house.people;
  const [{ id }] = (await house.rest.as(resident).get("/notifications")).body.items;
  await send(house, resident, `POST /notifications/${id}/read`);
}

/** Links a bank entry to the outstanding record that `isMeant` selects, whatever the two amounts are. */
async function confirm(
  house: House,
  { id, amount }: Body,
  isMeant: (record: Body) => boolean,
): Promise<void> {
  const { manager } = house.people;
  const { body } = await house.rest.as(manager).get(`/transfers/${id}/suggestions`);
  const record = body.recorded.find(isMeant);
  await send(house, manager, `POST /transfers/${id}/confirm`, {
    recordedIds: [record.id],
    difference: amount - record.amount,
  });
}

/**
 * Imports three entries that go on waiting: as a possible receipt, a bill's payment and a reversal. Of the others, one
 * replaces a higher receipt, one confirms a repayment, and one is declared to be no record.
 */
async function reconcileRecords(office: Office): Promise<void> {
  const { building, post, list, upload, quiet } = office;
  const findAccountId = async (name: string): Promise<string> =>
    (await list(`${building}/payer-accounts?q=${name}`))[0].id;
  const { provider, jobId } = await orderForBuilding(office, "Tilda");
  await send(office, provider, `POST /jobs/${jobId}/transitions`, { to: "delivered" });
  await post(`/jobs/${jobId}/transitions`, { to: "completed" });
  for (const [name, amount] of Object.entries({ Dora: 4_100, Alma: 4_200 })) {
    const receipt = { way: "transfer", day: "2079-12-20", amount };
    await post(`/payer-accounts/${await findAccountId(name)}/receipts`, receipt);
  }
  await quiet();
  const [{ reference }] = await list(`${building}/job-bills?status=open`);
  const invoices = `/invoices?accountId=${await findAccountId("Anna")}&status=paid`;
  const [{ number }] = await list(invoices);
  const direction = "DBIT";
  await upload("records.xml", [
    { amount: "41.00", day, name: "Dora Discount", text: "Garage" },
    { amount: "40.00", day, name: "Alma Asked", text: "Cellar" },
    { amount: "20.00", day, text: "Credit of Bea Bank", direction },
    { amount: "720.00", day, text: reference, direction },
    { amount: "25.00", day, text: number },
    { amount: "25.00", day, text: `RUECKLASTSCHRIFT ${number}`, direction },
    { amount: "9.90", day, text: "Postage", direction },
  ]);
  const transfers = await list(`${building}/transfers?direction=both&limit=100`);
  const [credit, repayment, postage] = [4_000, -2_000, -990].map((cents) =>
    transfers.find(({ amount }) => amount === cents),
  );
  await confirm(office, credit, ({ amount }) => amount === 4_200);
  await confirm(office, repayment, ({ kind }) => kind === "repayment");
  await post(`/transfers/${postage.id}/keep`);
}

/** Links a payout to a debit of another amount. A payout can't be replaced, so the debit stores the difference. */
async function confirmPayout(house: House, { quiet }: Office): Promise<void> {
  const { manager } = house.people;
  const building = `/buildings/${house.buildingId}`;
  const file = camt([{ amount: "81.23", day, text: "Clara Clean", direction: "DBIT" }]);
  const upload = `POST ${building}/statements?name=payout.xml`;
  await send(house, manager, upload, Buffer.from(file));
  await quiet();
  const { body } = await house.rest
    .as(manager)
    .get(`${building}/transfers?direction=both`);
  await confirm(house, body.items[0], ({ kind }) => kind === "payout");
}

/** Sets the bank account's first day after that of a receipt, which the ledger then offsets. */
async function openAfterReceipt(house: House): Promise<void> {
  const { manager } = house.people;
  const building = `/buildings/${house.buildingId}`;
  const { body } = await house.rest.as(manager).get(`${building}/payer-accounts?q=Rita`);
  await send(house, manager, `POST /payer-accounts/${body.items[0].id}/receipts`, {
    way: "transfer",
    day: "2079-12-15",
    amount: 700,
  });
  await send(house, manager, `PUT ${building}/bank-account`, {
    firstDay: "2080-01-01",
    openingBalance: 50_000,
  });
}
