/** The page that imports charges, such as heating costs, from a spreadsheet. The charges become draft invoices. */
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { api, type ChargePlan } from "../../api/api.ts";
import { formatDay, formatMoney } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { TableImport } from "../../tables/table-import.tsx";
import { ControlledSelect } from "../../ui/choice.tsx";
import { Page } from "../../ui/page.tsx";
import { showToast } from "../../ui/toast.tsx";
import { WithCurrency } from "../money-page.tsx";
import { ChargeTable } from "./parts.tsx";
import { columns, payers, t } from "./words.ts";

export default function ImportCharges(): VNode {
  return (
    <Page title={t.importCharges} back="/app/money/fees">
      <WithCurrency buildingId={useBuilding().id}>
        {(currency) => <ImportForm currency={currency} />}
      </WithCurrency>
    </Page>
  );
}

function ImportForm({ currency }: { currency: string }): VNode {
  const path = { id: useBuilding().id };
  const { route } = useLocation();
  const [payer, setPayer] = useState<ChargePlan["payer"]>("owner");
  return (
    <>
      <div class="d-flex mb-3">
        <ControlledSelect
          label={t.whoPays}
          value={payer}
          choices={Object.entries(payers)}
          onChange={(next) => setPayer(next as typeof payer)}
        />
      </div>
      <TableImport
        request={(file, query) =>
          api.post("/buildings/{id}/charges/import", {
            path,
            file,
            query: { ...query, payer },
          })
        }
        dependsOn={payer}
        columns={columns}
        help={t.importHelp}
        submit={t.draft}
        canSkip
        onDone={({ runId }) =>
          runId ? route(`/app/money/runs/${runId}`) : showToast(t.nothingNew)
        }
      >
        {({ added, unchanged, total, charges }) => (
          <>
            <p>
              {added > 0
                ? t.missing({
                    some: t.invoices({ count: added }),
                    sum: formatMoney(total, currency),
                  })
                : t.nothingNew}{" "}
              {unchanged > 0 && t.unchanged({ count: unchanged })}
            </p>
            {charges.length > 0 && (
              <ChargeTable
                currency={currency}
                charges={charges.map((charge) => ({
                  ...charge,
                  detail: `${charge.text} · ${formatDay(charge.due)}`,
                }))}
              />
            )}
          </>
        )}
      </TableImport>
    </>
  );
}
