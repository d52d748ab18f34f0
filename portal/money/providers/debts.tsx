/** Lists what providers must pay back, until a manager records it as repaid or writes it off. */
import type { VNode } from "preact";
import { api, type ResponseBody } from "../../api/api.ts";
import { formatDay, formatMoney, toMinorUnits } from "../../language/format.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { CurrencyField } from "../../ui/number-field.tsx";
import { Heading, Rows } from "../../ui/page.tsx";
import { showToast } from "../../ui/toast.tsx";
import { common } from "../../ui/words.ts";
import { JobRow } from "./job-row.tsx";
import { explain, t } from "./words.ts";

type Debt = NonNullable<
  ResponseBody<"get", "/buildings/{id}/payout-preview">["debts"]
>[number];

const ClearButton = ({
  debt: { id, title, overpaid = 0, currency },
  outcome,
}: {
  debt: Debt;
  outcome: "repaid" | "written_off";
}): VNode => (
  <DialogButton
    title={outcome === "repaid" ? t.markRepaid : t.writeOff}
    class="btn-sm"
    explain={explain}
    onSubmit={({ text }) =>
      api.post("/provider-debts/{id}/clear", {
        path: { id },
        body: { outcome, amount: toMinorUnits(text("amount"), currency) },
      })
    }
    onDone={() => showToast(common.saved)}
  >
    <p class="fw-semibold">{title}</p>
    <p>{outcome === "repaid" ? t.markRepaidHelp : t.writeOffHelp}</p>
    <CurrencyField
      name="amount"
      label={t.amount}
      currency={currency}
      initial={overpaid}
      max={overpaid}
    />
  </DialogButton>
);

export const Debts = ({ debts }: { debts: readonly Debt[] }): VNode => (
  <>
    <Heading text={t.debts} />
    <p class="form-text">{t.debtsHelp}</p>
    <Rows>
      {debts.map((debt) => (
        <JobRow
          key={debt.id}
          job={debt}
          aside={<strong>{formatMoney(debt.overpaid ?? 0, debt.currency)}</strong>}
        >
          {formatDay(debt.updatedAt)}
          <div class="d-flex flex-wrap gap-2 mt-2">
            <ClearButton debt={debt} outcome="repaid" />
            <ClearButton debt={debt} outcome="written_off" />
          </div>
        </JobRow>
      ))}
    </Rows>
  </>
);
