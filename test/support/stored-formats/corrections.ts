/** Adds bookkeeping corrections to a recording. Releases support them from format 4 on. */
import { send } from "./activity.ts";
import type { Office } from "./books.ts";

const day = "2080-01-09";
const reason = "A mistake";

export async function correctBooks(office: Office): Promise<void> {
  const { building, post, list, quiet } = office;
  await correctStatements(office);
  await correctFees(office);
  const [carl] = await list(`${building}/payer-accounts?q=Carl`);
  await post(`/payer-accounts/${carl.id}/write-offs`, { day, amount: 500, reason });
  await send(office, office.people.admin, `POST ${building}/staff-invitations`, {
    email: "max.manager@example.com",
    role: "manager",
  });
  await quiet();
}

async function correctStatements(office: Office): Promise<void> {
  const { building, people, post, list, upload } = office;
  await send(office, people.manager, `PUT ${building}/bank-account`, {
    firstDay: "2079-10-01",
    openingBalance: 100_000,
  });
  const wrong = await upload("wrong.xml", [{ amount: "77.00", day, text: "Elsewhere" }]);
  await post(`/statements/${wrong.id}/withdraw`, { reason });
  await upload("right.xml", [
    { amount: "60.00", day, text: "Paid in" },
    { amount: "33.00", day, text: "Taken back", direction: "DBIT" },
  ]);
  const transfers = await list(`${building}/transfers?direction=both`);
  const [cash, debit, credit] = [6_000, 3_300, 3_000].map((cents) =>
    transfers.find(({ amount }) => Math.abs(amount) === cents),
  );
  await post(`/transfers/${cash.id}/cash`);
  await post(`/transfers/${debit.id}/return`, { creditId: credit.id });
}

async function correctFees(office: Office): Promise<void> {
  const { building, unitId, people, post, list, quiet } = office;
  const [{ id }] = await list(`${building}/charge-plans`);
  const plan = `/charge-plans/${id}`;
  const period = "2080-01";
  const run = await post(`${plan}/runs`, { period });
  await post(`/charge-runs/${run.id}/issue`);
  await quiet();
  await post(`/charge-runs/${run.id}/credit`, { reason });
  await quiet();
  await send(office, people.manager, `PATCH ${plan}`, {
    amount: 21_000,
    amountFrom: period,
  });
  await send(office, people.manager, `PUT ${plan}/unit-amounts`, {
    period,
    units: [{ unitId, amount: 15_000 }],
  });
}
