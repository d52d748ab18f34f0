import type { VNode } from "preact";
import { api } from "../api/api.ts";
import { ApiError } from "../api/problem.ts";
import { formatMoney, toMinorUnits } from "../language/format.ts";
import { DialogButton } from "../ui/dialog.tsx";
import { TextArea } from "../ui/fields.tsx";
import { InputError } from "../ui/problem.tsx";
import { AmountField, DayField } from "./fields.tsx";
import { explain, t } from "./words.ts";

/** Rethrows an error. If the write-off exceeded the debt, the new error tells the user the highest allowed amount. */
function rethrowWithLimit(error: unknown): never {
  if (!(error instanceof ApiError) || error.code !== "WRITE_OFF_ABOVE_DEBT") throw error;
  const [{ amount, currency }] = error.problem.conflicts as [
    { amount: number; currency: string },
  ];
  throw new InputError(t.writeOffLimit({ sum: formatMoney(amount, currency) }));
}

/**
 * A button that writes off a debt. It applies to the invoice `invoiceId`, or without one to the account's oldest debts.
 */
export function WriteOff(props: {
  accountId: string;
  invoiceId?: string;
  openAmount: number;
  currency: string;
  zone: string | undefined;
}): VNode {
  const { accountId: id, invoiceId, openAmount, currency, zone } = props;
  return (
    <DialogButton
      title={t.writeOff}
      kind="danger"
      explain={explain}
      onSubmit={({ text }) =>
        api
          .post("/payer-accounts/{id}/write-offs", {
            path: { id },
            body: {
              invoiceId,
              currency,
              amount: toMinorUnits(text("amount"), currency),
              day: text("day"),
              reason: text("reason"),
            },
          })
          .catch(rethrowWithLimit)
      }
    >
      <p>{t.writeOffHelp}</p>
      <AmountField currency={currency} initial={openAmount} max={openAmount} />
      <DayField zone={zone} />
      <TextArea name="reason" label={t.reason} help={t.managersOnly} rows={2} />
    </DialogButton>
  );
}
