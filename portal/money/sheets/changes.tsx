import type { VNode } from "preact";
import { columns, t } from "./words.ts";

interface Props {
  of: readonly {
    unitName: string;
    name?: string;
    before: number | null;
    amount: number;
  }[];
  format: (amount: number) => string;
}

export const Changes = ({ of, format }: Props): VNode | null =>
  of.length === 0 ? null : (
    <table class="table figures">
      <thead>
        <tr>
          <th>{columns.unit}</th>
          <th class="figure-cell">{t.after}</th>
        </tr>
      </thead>
      <tbody>
        {of.map(({ unitName, name, before, amount }, at) => (
          <tr key={at}>
            <td>
              {unitName}
              <div class="small text-body-secondary">{name}</div>
            </td>
            <td class="figure-cell">
              {format(amount)}
              {before !== null && (
                <div class="small text-body-secondary">
                  {t.before}: {format(before)}
                </div>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
