/** Rows of the authorization matrix: payer accounts, and decisions about transfers. */
import { newId } from "#backbone/basics";
import type { MatrixFixture } from "#harness/matrix";
import type { Body } from "#harness/product";
import { waitFor } from "#harness/waits";
import { camt } from "../camt.ts";
import { canBill, issued, received } from "./invoices.ts";
import {
  building,
  failingWith,
  idOf,
  MANAGER,
  PAYER_OR_MANAGER,
  type Row,
  SELF,
} from "./row.ts";

const day = "2026-01-31";
const post = async (
  house: MatrixFixture,
  path: string,
  body: object = {},
): Promise<Body> => (await house.as("managerA").post(path, body)).body;

/** The account of residentA. */
const own = async (house: MatrixFixture) => ({ id: (await issued(house)).accountId });
/** An account of its own for each call, so that its credit pays no invoice of another row. */
const fresh = async (house: MatrixFixture): Promise<Body> => {
  await canBill(house);
  return post(house, `/buildings/${house.buildingId}/payer-accounts`, { name: newId() });
};
const receipt = async (house: MatrixFixture, way = "cash"): Promise<Body> =>
  post(house, `/payer-accounts/${(await fresh(house)).id}/receipts`, {
    way,
    day,
    amount: 100,
  });
const allocation = async (house: MatrixFixture): Promise<Body> => {
  const { id, accountId } = await receipt(house);
  await post(house, `/payer-accounts/${accountId}/opening-balance`, { day, amount: 100 });
  const path = `/payer-accounts/${accountId}/allocations?itemId=${id}`;
  return (await house.as("managerA").get(path)).body.items[0];
};

/** A stranger's credit and a debit of the same amount. */
async function entries(house: MatrixFixture): Promise<{ credit: Body; debit: Body }> {
  await canBill(house);
  const [manager, path] = [house.as("managerA"), `/buildings/${house.buildingId}`];
  const entry = { amount: "1.00", day, text: newId() };
  const file = Buffer.from(camt([entry, { ...entry, direction: "DBIT" }]));
  const { id } = (await manager.call("POST", `${path}/statements?name=a.xml`, file)).body;
  return waitFor(
    async () => {
      const { items } = (await manager.get(`${path}/transfers?direction=both`)).body;
      const [debit, credit] = items.filter(
        ({ statementId, status }: Body) => statementId === id && status !== "new",
      );
      return credit && { credit, debit };
    },
    { message: "the entries to be booked" },
  );
}
const credit = async (house: MatrixFixture): Promise<Body> =>
  (await entries(house)).credit;

export const payerRows: Record<string, Row> = {
  "billing.listPayerAccounts": { gets: MANAGER, asks: building },
  "billing.listOwnPayerAccounts": { gets: SELF },
  "billing.createPayerAccount": {
    gets: MANAGER,
    asks: (house) => ({ ...building(house), name: "Ida" }),
  },
  "billing.getPayerAccount": { gets: PAYER_OR_MANAGER, asks: idOf(own) },
  "billing.updatePayerAccount": {
    gets: MANAGER,
    asks: idOf(fresh, () => ({ name: "Ida" })),
  },
  "billing.mergePayerAccounts": {
    gets: MANAGER,
    asks: async (house) => ({
      id: (await fresh(house)).id,
      accountId: (await fresh(house)).id,
    }),
  },
  "billing.listPayerLinks": { gets: MANAGER, asks: building },
  "billing.previewUnlink": { gets: MANAGER, asks: idOf(own) },
  "billing.unlinkPayerAccount": {
    gets: MANAGER,
    asks: idOf(fresh, () => ({ payerId: newId() })),
  },
  "billing.getAccountStatement": { gets: PAYER_OR_MANAGER, asks: idOf(own) },
  "billing.printAccountStatement": { gets: PAYER_OR_MANAGER, asks: idOf(own) },
  "billing.listAccountItems": { gets: PAYER_OR_MANAGER, asks: idOf(own) },
  "billing.listAllocations": { gets: PAYER_OR_MANAGER, asks: idOf(own) },
  "billing.createAccountReceipt": {
    gets: MANAGER,
    asks: idOf(fresh, () => ({ way: "cash", day, amount: 1 })),
  },
  "billing.createRepayment": {
    gets: MANAGER,
    asks: async (house) => ({ id: (await receipt(house)).accountId, way: "cash", day }),
  },
  "billing.createOpeningBalance": {
    gets: MANAGER,
    asks: idOf(fresh, () => ({ day, amount: 1 })),
  },
  // Nothing is overdue.
  "billing.remindPayer": { gets: failingWith(409, MANAGER), asks: idOf(fresh) },
  "billing.printReminder": { gets: failingWith(409, MANAGER), asks: idOf(fresh) },
  "billing.printReminders": {
    gets: failingWith(409, MANAGER),
    asks: async (house) => ({ accountIds: [(await fresh(house)).id] }),
  },
  "billing.createWriteOff": {
    gets: MANAGER,
    asks: async (house) => {
      const { id } = await fresh(house);
      await post(house, `/payer-accounts/${id}/opening-balance`, { day, amount: 100 });
      return { id, day, reason: "Insolvent." };
    },
  },
  "billing.reverseAccountItem": {
    gets: MANAGER,
    asks: idOf(received, () => ({ reason: "An error." })),
  },
  "billing.allocateCredit": {
    gets: MANAGER,
    asks: async (house) =>
      post(house, `/allocations/${(await allocation(house)).id}/undo`).then(({ id }) => ({
        id,
      })),
  },
  "billing.undoAllocation": { gets: MANAGER, asks: idOf(allocation) },
  "billing.suggestForTransfer": { gets: MANAGER, asks: idOf(credit) },
  "billing.assignTransfer": {
    gets: MANAGER,
    asks: async (house) => ({
      id: (await credit(house)).id,
      parts: [{ accountId: (await fresh(house)).id }],
    }),
  },
  "billing.confirmTransfer": {
    gets: MANAGER,
    asks: async (house) => ({
      id: (await credit(house)).id,
      recordedIds: [(await receipt(house, "transfer")).id],
    }),
  },
  "billing.returnTransfer": {
    gets: MANAGER,
    asks: async (house) => {
      const { credit, debit } = await entries(house);
      return { id: debit.id, creditId: credit.id };
    },
  },
};
