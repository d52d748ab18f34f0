/** Lists the days on which the balance in the books differs from the balance at the bank. */
import type { VNode } from "preact";
import type { BankStatement } from "../../api/api.ts";
import { formatDay, formatMoney } from "../../language/format.ts";
import { differences, t } from "./words.ts";

export const Differences = (props: {
  warnings: NonNullable<BankStatement["warnings"]>;
  currency: string;
}): VNode => (
  <ul class="list-unstyled d-grid gap-2 mb-0">
    {props.warnings.map(({ kind, from, to, amount }) => (
      <li key={kind + to}>
        <strong>
          {from && from !== to ? `${formatDay(from)} – ${formatDay(to)}` : formatDay(to)}:
        </strong>{" "}
        {(amount > 0 ? t.bankHasMore : t.bankHasLess)({
          sum: formatMoney(Math.abs(amount), props.currency),
        })}{" "}
        {from ? differences[kind] : t.noOpening}
      </li>
    ))}
  </ul>
);
