/** The parts of the decision form that link a transfer to money which the books already have. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { BankTransfer, ResponseBody } from "../../api/api.ts";
import { formatDay, formatMoney } from "../../language/format.ts";
import { CheckField } from "../../ui/fields.tsx";
import { recordedKinds, t } from "./words.ts";

export type PaymentRecord = ResponseBody<
  "get",
  "/transfers/{id}/suggestions"
>["recorded"][number];

export const formatRecord = (record: PaymentRecord, kind = recordedKinds[record.kind]) =>
  [kind, record.name, formatDay(record.day), formatMoney(record.amount, record.currency)]
    .filter(Boolean)
    .join(" · ");

/** Offers the outstanding records. If the chosen ones add up to another amount, the manager must accept that. */
export function RecordFields({
  transfer: { amount, currency },
  records,
}: {
  transfer: BankTransfer;
  records: readonly PaymentRecord[];
}): VNode {
  const [chosenIds, setChosenIds] = useState(
    records.slice(0, 1).flatMap((record) => (record.amount === amount ? record.id : [])),
  );
  const difference = records
    .filter(({ id }) => chosenIds.includes(id))
    .reduce((rest, record) => rest - record.amount, amount);
  return (
    <div class="ms-4">
      {records.map((record) => (
        <CheckField
          key={record.id}
          name="recorded"
          value={record.id}
          initial={chosenIds.includes(record.id)}
          label={formatRecord(record)}
          onChange={(isTicked) =>
            setChosenIds(
              isTicked
                ? [...chosenIds, record.id]
                : chosenIds.filter((id) => id !== record.id),
            )
          }
        />
      ))}
      {chosenIds.length > 0 && difference !== 0 && (
        <div class="alert alert-warning pb-1">
          <CheckField
            key={difference}
            name="difference"
            value={String(difference)}
            label={t.bookDifference({ sum: formatMoney(Math.abs(difference), currency) })}
            required
          />
        </div>
      )}
    </div>
  );
}

/** Asks whether a debit that is less than a bill has paid all of it. */
export function DiscountField({
  transfer,
  bill,
}: {
  transfer: BankTransfer;
  bill: PaymentRecord;
}): VNode | null {
  const discount = transfer.amount - bill.amount;
  if (discount <= 0) return null;
  return (
    <div class="alert alert-warning ms-4">
      <CheckField
        name="discount"
        value={String(discount)}
        label={t.isDiscount({ sum: formatMoney(discount, bill.currency) })}
        required
      />
      {t.instalment}
    </div>
  );
}
