import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { checkManages } from "../../invoices/repository.ts";
import { completePostingsOf } from "../../ledger/complete-postings.ts";
import { readCalendar } from "../../ledger/periods.ts";
import { balancesOf } from "../../ledger/trial-balance.ts";
import { accounts } from "../../payers/repository.ts";
import { standingsOf, viewStanding, worstFirst } from "../../payers/standing.ts";
import { standingsOn } from "../standings-on.ts";

export const listDebtors = implement(
  "billing.listDebtors",
  async ({ params: { id: buildingId, date }, actor, store: { db } }) => {
    checkManages(actor, buildingId);
    if (date) await completePostingsOf(db, buildingId);
    const { timeZone } = await readCalendar(db, buildingId);
    const [standings, lines] = await readSnapshot(db, (db) =>
      Promise.all([
        date
          ? standingsOn(db, buildingId, date, timeZone)
          : standingsOf({ db }, { buildingId }),
        balancesOf(db, buildingId, date),
      ]),
    );
    const debts = standings.filter(({ open }) => open > 0).sort(worstFirst);
    const found = await accounts(db)
      .find(
        { _id: { $in: debts.map(({ accountId }) => accountId) } },
        { projection: { payerId: 1, name: 1, address: 1 } },
      )
      .toArray();
    const byId = new Map(found.map((account) => [account._id, account]));
    const receivables = lines.filter(({ account }) => account === "receivable");
    return {
      items: debts.map((debt) => {
        const {
          payerId = null,
          name = "",
          address = "",
        } = byId.get(debt.accountId) ?? {};
        return { ...viewStanding(debt, timeZone), payerId, name, address };
      }),
      totals: receivables.map(({ currency, balance }) => {
        const sum = (field: "open" | "overdue" | "credit"): number =>
          standings.reduce(
            (all, one) => all + (one.currency === currency ? one[field] : 0),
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
