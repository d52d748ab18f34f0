/** The lines of the bank reconciliation: the records that the bank doesn't show, each with its likely transfers. */
import type { VNode } from "preact";
import type { ResponseBody } from "../../api/api.ts";
import { formatDay, formatMoney } from "../../language/format.ts";
import { LinkButton } from "../bank/decision.tsx";
import { formatRecord, type PaymentRecord } from "../bank/links.tsx";
import { t } from "./words.ts";

export type PeriodCheck = ResponseBody<"get", "/buildings/{id}/period-check">;
type Line = PeriodCheck["unconfirmed"][number];

/** Returns the outstanding records, followed by later ones and by the open bills that have likely transfers. */
export function listLines({ bank, unconfirmed }: PeriodCheck): Line[] {
  const lines = new Map(
    (bank?.outstanding ?? []).map((record): [string, Line] => [
      record.id,
      { record, isOpenBill: false, transfers: [] },
    ]),
  );
  for (const line of unconfirmed) lines.set(line.record.id, line);
  return [...lines.values()];
}

const describeUnlinked = ({ confirmedOn }: PaymentRecord): string =>
  confirmedOn ? t.confirmedOn({ day: formatDay(confirmedOn) }) : t.onNoStatement;

export const OutstandingLines = ({ lines }: { lines: readonly Line[] }): VNode => (
  <ul class="list-unstyled d-grid gap-3 my-2">
    {lines.map(({ record, isOpenBill, transfers }) => (
      <li key={record.id}>
        <strong>{formatRecord(record, isOpenBill ? t.openBill : undefined)}</strong>
        {transfers.length === 0 && <div>{describeUnlinked(record)}</div>}
        {transfers.map((transfer) => (
          <div key={transfer.id} class="d-flex flex-wrap align-items-baseline gap-2 mt-1">
            {(transfer.status === "open" ? t.mayWait : t.mayCountTwice)({
              transfer: [
                transfer.name ?? transfer.text,
                formatDay(transfer.day),
                formatMoney(transfer.amount, transfer.currency),
              ]
                .filter(Boolean)
                .join(" · "),
            })}
            <LinkButton transfer={transfer} />
          </div>
        ))}
      </li>
    ))}
  </ul>
);
