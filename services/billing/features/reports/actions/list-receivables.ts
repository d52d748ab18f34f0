import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { readCalendar } from "../../../books/ledger/periods.ts";
import { accounts } from "../../../books/payers/repository.ts";
import { checkManages, invoices } from "../../../documents/invoices/repository.ts";
import { MAX_RECEIVABLES, type Receivable } from "../contract.ts";
import { aggregateDebts, classifyAge, INVOICE_ROW, matchMonths } from "../receivables.ts";

interface Row extends Pick<Receivable, "currency" | "charged" | "received" | "open"> {
  _id: string;
  dueAt: Date;
  number?: string;
  accountId?: string;
  name?: string;
}

const OLDEST_FIRST_STAGES = [
  { $sort: { dueAt: 1, _id: 1 } },
  { $limit: MAX_RECEIVABLES + 1 },
];
const oldestFirst = (a: Row, b: Row): number =>
  a.dueAt.getTime() - b.dueAt.getTime() || (a._id < b._id ? -1 : 1);

export const listReceivables = implement(
  "billing.listReceivables",
  async ({ params: { id: buildingId, month }, actor, store: { db }, now }) => {
    checkManages(actor, buildingId);
    const { timeZone } = await readCalendar(db, buildingId);
    const rows = await readSnapshot(db, (db) =>
      month
        ? invoices(db)
            .aggregate<Row>([
              { $match: matchMonths(buildingId, month, 1, timeZone) },
              { $project: INVOICE_ROW },
              ...OLDEST_FIRST_STAGES,
            ])
            .toArray()
        : aggregateDebts<Row>(
            db,
            { buildingId, timezone: timeZone },
            INVOICE_ROW,
            OLDEST_FIRST_STAGES,
          ),
    );
    rows.sort(oldestFirst);
    const unnamedAccountIds = rows.flatMap(({ name, accountId }) =>
      name ? [] : (accountId ?? []),
    );
    const payers = await accounts(db)
      .find({ _id: { $in: unnamedAccountIds } }, { projection: { name: 1 } })
      .toArray();
    const names = new Map(payers.map(({ _id, name }) => [_id, name]));
    return {
      items: rows.slice(0, MAX_RECEIVABLES).map(({ _id, dueAt, ...row }) => ({
        id: _id,
        number: null,
        accountId: null,
        name: names.get(row.accountId ?? "") ?? "",
        ...row,
        dueAt: dueAt.toISOString(),
        age: classifyAge(dueAt, now),
      })),
      isMore: rows.length > MAX_RECEIVABLES,
    };
  },
);
