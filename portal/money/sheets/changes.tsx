import type { VNode } from "preact";
import { formatDay } from "../../language/format.ts";
import { columns, t } from "./words.ts";

interface Props {
  changes: readonly {
    unitName: string;
    name?: string;
    before: number | null;
    beforeDay?: string;
    amount: number;
  }[];
  format: (amount: number) => string;
}

export const Changes = ({ changes, format }: Props): VNode | null =>
  changes.length === 0 ? null : (
    <table class="table figures">
      <thead>
        <tr>
          <th>{columns.unit}</th>
          <th class="figure-cell">{t.after}</th>
        </tr>
      </thead>
      <tbody>
        {changes.map(({ unitName, name, before, beforeDay, amount }, index) => (
          <tr key={index}>
            <td>
              {unitName}
              <div class="small text-body-secondary">{name}</div>
            </td>
            <td class="figure-cell">
              {format(amount)}
              {before !== null && (
                <div class="small text-body-secondary">
                  {t.before}: {format(before)}
                  {beforeDay && <div>{formatDay(beforeDay)}</div>}
                </div>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
