/** Invoices for days that turned out to be somebody else's. */
import type { VNode } from "preact";
import { type Answer, api } from "../../api/api.ts";
import { useAll, useApi } from "../../api/hooks.ts";
import { day, money } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { Heading, Row, Rows } from "../../ui/page.tsx";
import { tell } from "../../ui/toast.tsx";
import { explain, t } from "./words.ts";

type Correction = Answer<"get", "/buildings/{id}/fee-corrections">["corrections"][number];
type Charge = Correction["charged"];

/** Warns of what is credited and charged to nobody, as when the next owner is not entered yet. */
function Unowed({ of, currency }: { of: Correction[]; currency: string }): VNode {
  const { data: removed = [] } = useAll("/buildings/{id}/units", {
    path: { id: useBuilding().id },
    query: { retired: true },
  });
  const sum = (charges: Charge[]): number =>
    charges.reduce((all, { amount }) => all + amount, 0);
  const byText = Map.groupBy(of, ({ charged }) =>
    removed.some(({ id }) => id === charged.unitId) ? "unowedRemoved" : "unowed",
  );
  return (
    <>
      {[...byText].map(([text, some]) => {
        const unowed =
          sum(some.map(({ charged }) => charged)) -
          sum(some.flatMap(({ recharges }) => recharges));
        return (
          unowed > 0 && (
            <p key={text} class="alert alert-warning">
              {t[text]({ sum: money(unowed, currency) })}
            </p>
          )
        );
      })}
    </>
  );
}

export function Corrections({ currency }: { currency: string }): VNode | null {
  const path = { id: useBuilding().id };
  const found = useApi("/buildings/{id}/fee-corrections", { path });
  const told = ({ name, from, to, amount }: Charge): string =>
    [name, `${day(from)} – ${day(to)}`, money(amount, currency)]
      .filter(Boolean)
      .join(" · ");
  if (!found.error && !found.data?.corrections.length) return null;
  return (
    <Loaded from={found} explain={explain}>
      {({ corrections, left }) => (
        <>
          <Heading text={t.corrections}>
            <DialogButton
              title={t.correct}
              opener="primary"
              explain={explain}
              onSubmit={async () => {
                // Only those that the manager has seen.
                const invoiceIds = corrections.map(({ invoiceId }) => invoiceId);
                await api.post("/buildings/{id}/fee-corrections", {
                  path,
                  body: { invoiceIds },
                });
                tell(t.corrected);
              }}
            >
              <p>{t.correctHelp}</p>
              <Unowed of={corrections} currency={currency} />
            </DialogButton>
          </Heading>
          <Rows>
            {corrections.map(({ invoiceId, number, charged, recharges }) => (
              <Row
                key={invoiceId}
                title={[charged.unitName, number].filter(Boolean).join(" · ")}
                href={`/app/invoices/${invoiceId}`}
              >
                <div>
                  {t.charged}: {told(charged)}
                </div>
                {recharges.map((one) => (
                  <div key={one.from}>
                    {t.instead}: {told(one)}
                  </div>
                ))}
              </Row>
            ))}
          </Rows>
          {left > 0 && <p>{t.moreFollow({ count: left })}</p>}
        </>
      )}
    </Loaded>
  );
}
