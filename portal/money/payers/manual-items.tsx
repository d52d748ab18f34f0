/** Lets a manager record money that is not on a bank statement, such as a cash payment, and undo such records. */

import type { VNode } from "preact";
import { type AccountItem, api, type PayerAccount } from "../../api/api.ts";
import { useAllPages } from "../../api/hooks.ts";
import { ClosedPeriodNotice } from "../../invoices/closed-period-notice.tsx";
import {
  AmountField,
  DayField,
  MoneyFields,
  readMoneyFields,
} from "../../invoices/fields.tsx";
import { useZones } from "../../invoices/parts.tsx";
import {
  explain,
  t as invoiceTexts,
  lineKinds,
  paymentMethods,
} from "../../invoices/words.ts";
import { WriteOff } from "../../invoices/write-off.tsx";
import { formatDay, formatMoney, toMinorUnits } from "../../language/format.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { Select, TextArea } from "../../ui/fields.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { Row, Rows } from "../../ui/page.tsx";
import { useSettings } from "../money-page.tsx";
import { balanceSides, t } from "./words.ts";

export function RecordMoneyButtons({ account }: { account: PayerAccount }): VNode | null {
  const zone = useZones()(account.buildingId);
  const buildingCurrency = useSettings(account.buildingId).data?.currency;
  const currency = buildingCurrency ?? account.balances[0]?.currency;
  if (!currency) return null;
  const path = { id: account.id };
  const { credit = 0, open = 0 } =
    account.balances.find((balance) => balance.currency === currency) ?? {};
  return (
    <div class="d-flex flex-wrap gap-2 mt-3">
      <DialogButton
        title={invoiceTexts.record}
        openerKind="primary"
        explain={explain}
        onSubmit={(values) =>
          api.post("/payer-accounts/{id}/receipts", {
            path,
            body: { ...readMoneyFields(values, currency), currency },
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
              body: { ...readMoneyFields(values, currency), currency },
            })
          }
        >
          <p>{t.payBackHelp}</p>
          <MoneyFields
            currency={currency}
            zone={zone}
            initialMethod="transfer"
            initial={credit}
            max={credit}
          />
        </DialogButton>
      )}
      {open > 0 && (
        <WriteOff
          accountId={account.id}
          openAmount={open}
          currency={currency}
          zone={zone}
        />
      )}
      {buildingCurrency && (
        <DialogButton
          title={t.opening}
          explain={explain}
          onSubmit={({ text }) =>
            api.post("/payer-accounts/{id}/opening-balance", {
              path,
              body: {
                day: text("day"),
                amount:
                  toMinorUnits(text("amount"), buildingCurrency) *
                  (text("side") === "debt" ? 1 : -1),
              },
            })
          }
        >
          <p>{t.openingHelp}</p>
          <Select name="side" label={t.side} choices={Object.entries(balanceSides)} />
          <AmountField currency={buildingCurrency} />
          <DayField zone={zone} />
        </DialogButton>
      )}
    </div>
  );
}

const describeItem = ({ kind, side, way }: AccountItem): string =>
  kind === "write_off"
    ? lineKinds[kind]
    : `${lineKinds[kind === "receipt" ? "payment" : kind]} · ${way && way !== "card" ? paymentMethods[way] : balanceSides[side]}`;

export function ManualItems({ account }: { account: PayerAccount }): VNode {
  return (
    <WhenLoaded
      query={useAllPages("/payer-accounts/{id}/items", { path: { id: account.id } })}
    >
      {(items) => {
        const manualItems = items.filter(
          ({ isManual, takenBack, amount }) => isManual && takenBack < amount,
        );
        return (
          manualItems.length > 0 && (
            <>
              <h2 class="h5">{t.byHand}</h2>
              <Rows>
                {manualItems.map((item) => (
                  <Row
                    key={item.id}
                    title={describeItem(item)}
                    aside={
                      <>
                        <strong>
                          {formatMoney(item.amount - item.takenBack, item.currency)}
                        </strong>
                        <DialogButton
                          title={t.undo}
                          class="btn-sm"
                          kind="danger"
                          onSubmit={({ text }) =>
                            api.post("/account-items/{id}/reverse", {
                              path: { id: item.id },
                              body: { reason: text("reason") },
                            })
                          }
                        >
                          <p class="fw-semibold">
                            {[
                              describeItem(item),
                              formatDay(item.day),
                              formatMoney(item.amount - item.takenBack, item.currency),
                            ].join(" · ")}
                          </p>
                          <p>{t.undoHelp}</p>
                          <ClosedPeriodNotice date={item.day} />
                          <TextArea
                            name="reason"
                            help={invoiceTexts.managersOnly}
                            label={invoiceTexts.reason}
                            rows={2}
                          />
                        </DialogButton>
                      </>
                    }
                  >
                    {[formatDay(item.day), item.note].filter(Boolean).join(" · ")}
                  </Row>
                ))}
              </Rows>
            </>
          )
        );
      }}
    </WhenLoaded>
  );
}
