import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { readCalendar } from "../../../books/ledger/periods.ts";
import { loadTrialBalance } from "../../../books/ledger/trial-balance.ts";
import {
  compareByOverdue,
  loadAccountTotals,
  viewAccountTotals,
} from "../../../books/payers/balances.ts";
import { accounts } from "../../../books/payers/repository.ts";
import { checkManages } from "../../../documents/invoices/repository.ts";
import { loadBalancesOnDay } from "../balances-on-day.ts";

export const listDebtors = implement(
  "billing.listDebtors",
  async ({ params: { id: buildingId, date }, actor, store: { db } }) => {
    checkManages(actor, buildingId);
    const { timeZone } = await readCalendar(db, buildingId);
    const [accountBalances, lines] = await readSnapshot(db, (db) =>
      Promise.all([
        date
          ? loadBalancesOnDay(db, buildingId, date, timeZone)
          : loadAccountTotals({ db }, { buildingId }),
        loadTrialBalance(db, buildingId, date),
      ]),
    );
    const debts = accountBalances.filter(({ open }) => open > 0).sort(compareByOverdue);
    const payerAccounts = await accounts(db)
      .find(
        { _id: { $in: debts.map(({ accountId }) => accountId) } },
        { projection: { payerId: 1, name: 1, address: 1 } },
      )
      .toArray();
    const byId = new Map(payerAccounts.map((account) => [account._id, account]));
    const receivables = lines.filter(({ account }) => account === "receivable");
    return {
      items: debts.map((debt) => {
        const {
          payerId = null,
          name = "",
          address = "",
        } = byId.get(debt.accountId) ?? {};
        return { ...viewAccountTotals(debt, timeZone), payerId, name, address };
      }),
      totals: receivables.map(({ currency, balance }) => {
        const sum = (field: "open" | "overdue" | "credit"): number =>
          accountBalances.reduce(
            (total, accountBalance) =>
              total + (accountBalance.currency === currency ? accountBalance[field] : 0),
            0,
          );
        const [open, overdue, credit] = [sum("open"), sum("overdue"), sum("credit")];
        return {
          currency,
          balance,
          open,
          overdue,
          credit,
          prepaid: open - credit - balance,
        };
      }),
    };
  },
);
