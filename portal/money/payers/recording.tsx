/** Money that no statement brings, and undoing it. */

import type { VNode } from "preact";
import { type AccountItem, api, type PayerAccount } from "../../api/api.ts";
import { useAll } from "../../api/hooks.ts";
import { ClosedNotice } from "../../invoices/closed-notice.tsx";
import { AmountField, DayField, MoneyFields, moneyIn } from "../../invoices/fields.tsx";
import { useZones } from "../../invoices/parts.tsx";
import { explain, t as invoices, lineKinds, ways } from "../../invoices/words.ts";
import { WriteOff } from "../../invoices/write-off.tsx";
import { day, minorUnits, money } from "../../language/format.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { Select, TextArea } from "../../ui/fields.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { Row, Rows } from "../../ui/page.tsx";
import { useSettings } from "../frame.tsx";
import { sides, t } from "./words.ts";

export function Recording({ of }: { of: PayerAccount }): VNode | null {
  const zone = useZones()(of.buildingId);
  const own = useSettings(of.buildingId).data?.currency;
  const currency = own ?? of.balances[0]?.currency;
  if (!currency) return null;
  const path = { id: of.id };
  const { credit = 0, open = 0 } =
    of.balances.find((one) => one.currency === currency) ?? {};
  return (
    <div class="d-flex flex-wrap gap-2 mt-3">
      <DialogButton
        title={invoices.record}
        opener="primary"
        explain={explain}
        onSubmit={(values) =>
          api.post("/payer-accounts/{id}/receipts", {
            path,
            body: { ...moneyIn(values, currency), currency },
          })
        }
      >
        <p>{t.recordHelp}</p>
        <MoneyFields currency={currency} zone={zone} />
      </DialogButton>
      {credit > 0 && (
        <DialogButton
          title={t.payBack}
          explain={explain}
          onSubmit={(values) =>
            api.post("/payer-accounts/{id}/repayments", {
              path,
              body: { ...moneyIn(values, currency), currency },
            })
          }
        >
          <p>{t.payBackHelp}</p>
          <MoneyFields
            currency={currency}
            zone={zone}
            way="transfer"
            initial={credit}
            most={credit}
          />
        </DialogButton>
      )}
      {open > 0 && (
        <WriteOff accountId={of.id} open={open} currency={currency} zone={zone} />
      )}
      {own && (
        <DialogButton
          title={t.opening}
          explain={explain}
          onSubmit={({ text }) =>
            api.post("/payer-accounts/{id}/opening-balance", {
              path,
              body: {
                day: text("day"),
                amount:
                  minorUnits(text("amount"), own) * (text("side") === "debt" ? 1 : -1),
              },
            })
          }
        >
          <p>{t.openingHelp}</p>
          <Select name="side" label={t.side} choices={Object.entries(sides)} />
          <AmountField currency={own} />
          <DayField zone={zone} />
        </DialogButton>
      )}
    </div>
  );
}

const kindOf = ({ kind, side, way }: AccountItem): string =>
  kind === "write_off"
    ? lineKinds[kind]
    : `${lineKinds[kind === "receipt" ? "payment" : kind]} · ${way && way !== "card" ? ways[way] : sides[side]}`;

export function Recorded({ of }: { of: PayerAccount }): VNode {
  return (
    <Loaded from={useAll("/payer-accounts/{id}/items", { path: { id: of.id } })}>
      {(items) => {
        const manual = items.filter(
          ({ isManual, takenBack, amount }) => isManual && takenBack < amount,
        );
        return (
          manual.length > 0 && (
            <>
              <h2 class="h5">{t.byHand}</h2>
              <Rows>
                {manual.map((one) => (
                  <Row
                    key={one.id}
                    title={kindOf(one)}
                    aside={
                      <>
                        <strong>{money(one.amount - one.takenBack, one.currency)}</strong>
                        <DialogButton
                          title={t.undo}
                          class="btn-sm"
                          kind="danger"
                          onSubmit={({ text }) =>
                            api.post("/account-items/{id}/reverse", {
                              path: { id: one.id },
                              body: { reason: text("reason") },
                            })
                          }
                        >
                          <p class="fw-semibold">
                            {[
                              kindOf(one),
                              day(one.day),
                              money(one.amount - one.takenBack, one.currency),
                            ].join(" · ")}
                          </p>
                          <p>{t.undoHelp}</p>
                          <ClosedNotice on={one.day} />
                          <TextArea
                            name="reason"
                            help={invoices.managersOnly}
                            label={invoices.reason}
                            rows={2}
                          />
                        </DialogButton>
                      </>
                    }
                  >
                    {[day(one.day), one.note].filter(Boolean).join(" · ")}
                  </Row>
                ))}
              </Rows>
            </>
          )
        );
      }}
    </Loaded>
  );
}
