/**
 * The form in which a manager decides what a bank transfer was for. No option is preselected, so that a double click
 * can't also decide the next transfer.
 */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type BankTransfer, type ResponseBody } from "../../api/api.ts";
import { useAllPages, useApi } from "../../api/hooks.ts";
import { ClosedPeriodNotice } from "../../invoices/closed-period-notice.tsx";
import { AmountField } from "../../invoices/fields.tsx";
import { formatDay, formatMoney, toMinorUnits } from "../../language/format.ts";
import { Dialog } from "../../ui/dialog.tsx";
import { CheckField, Select } from "../../ui/fields.tsx";
import { Form, type FormValues } from "../../ui/form.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { InputError } from "../../ui/problem.tsx";
import { showToast } from "../../ui/toast.tsx";
import { common } from "../../ui/words.ts";
import { joinFlatNames, useFlats } from "../flats.tsx";
import { t as moneyTexts } from "../words.ts";
import { DiscountField, formatRecord, RecordFields } from "./links.tsx";
import { explain, reasons, t } from "./words.ts";

type Suggestions = ResponseBody<"get", "/transfers/{id}/suggestions">;

/** Opens the decision form for a transfer that may be booked already. */
export function LinkButton({ transfer }: { transfer: BankTransfer }): VNode {
  const [isOpen, setOpen] = useState(false);
  const close = (): void => setOpen(false);
  const { name, day, amount, currency, text } = transfer;
  return (
    <>
      <button
        type="button"
        class="btn btn-secondary btn-sm"
        onClick={() => setOpen(true)}
      >
        {t.link}
      </button>
      {isOpen && (
        <Dialog title={t.link} onClose={close}>
          <p class="fw-semibold">
            {[name, formatDay(day), formatMoney(amount, currency), text]
              .filter(Boolean)
              .join(" · ")}
          </p>
          <ClosedPeriodNotice date={day} />
          <DecisionForm transfer={transfer} onClose={close} />
        </Dialog>
      )}
    </>
  );
}

/** @param props.onClose given if the form is in a dialog */
export function DecisionForm({
  transfer,
  onClose,
}: {
  transfer: BankTransfer;
  onClose?: () => void;
}): VNode {
  const [choice, setChoice] = useState("");
  const renderOption = (value: string, label: string): VNode => (
    <CheckField
      key={value}
      type="radio"
      name="decision"
      value={value}
      label={label}
      required
      onChange={() => setChoice(value)}
    />
  );
  const flats = useFlats();
  const formatPayer = ({ name, unitIds }: Suggestions["accounts"][number]): string =>
    [name, joinFlatNames(flats.find(unitIds))].filter(Boolean).join(" · ");
  const formatAmount = (amount: number): string => formatMoney(amount, transfer.currency);
  const [otherPayerLabel, noPayerLabel] = mayBeForOtherBuilding(transfer)
    ? [t.onlyPart, t.otherBuilding]
    : [t.otherPayer, t.noPayer];
  const renderOtherOptions = (suggestions: Suggestions): VNode => (
    <>
      {suggestions.credits.map((credit) =>
        renderOption(
          `return ${credit.id}`,
          t.takesBack({
            credit: `${credit.name ?? t.noName}, ${formatDay(credit.day)}`,
          }) +
            (credit.amount < -transfer.amount
              ? ` · ${t.fee({ sum: formatAmount(-transfer.amount - credit.amount) })}`
              : ""),
        ),
      )}
      {suggestions.accounts.map((account) =>
        renderOption(
          `account ${account.accountId}`,
          `${transfer.amount > 0 ? `${formatPayer(account)} · ${t.owes({ sum: formatAmount(account.open) })}` : t.paysBack({ name: formatPayer(account) })} (${account.reasons.map((reason) => reasons[reason]).join(", ")})`,
        ),
      )}
      {renderOption("parts", transfer.amount > 0 ? otherPayerLabel : t.paysBackOther)}
      {choice === "parts" && <PartFields transfer={transfer} max={suggestions.rest} />}
      {renderOption("cash", transfer.amount > 0 ? t.cashIn : t.cashOut)}
      {renderOption("ignore", transfer.amount > 0 ? noPayerLabel : t.expense)}
    </>
  );
  return (
    <WhenLoaded
      query={useApi("/transfers/{id}/suggestions", { path: { id: transfer.id } })}
    >
      {(suggestions) => (
        <Form
          submit={t.book}
          explain={explain}
          onSubmit={async (values) => {
            await submitDecision(transfer, suggestions, values);
            showToast(t.booked);
            onClose?.();
          }}
          extraButtons={
            onClose && (
              <button type="button" class="btn btn-secondary" onClick={onClose}>
                {common.close}
              </button>
            )
          }
        >
          {suggestions.rest < Math.abs(transfer.amount) && (
            <p class="fw-semibold mt-3">
              {t.rest({ sum: formatAmount(suggestions.rest) })}
            </p>
          )}
          <fieldset class="my-3">
            <legend class="h6">{transfer.amount > 0 ? t.whose : t.whatFor}</legend>
            {suggestions.recorded.length > 0 && renderOption("confirm", t.recorded)}
            {choice === "confirm" && (
              <RecordFields transfer={transfer} records={suggestions.recorded} />
            )}
            {transfer.status !== "matched" &&
              suggestions.bills.map((bill) => (
                <div key={bill.id}>
                  {renderOption(`bill ${bill.id}`, formatRecord(bill, t.paysBill))}
                  {choice === `bill ${bill.id}` && (
                    <DiscountField transfer={transfer} bill={bill} />
                  )}
                </div>
              ))}
            {transfer.status === "open"
              ? renderOtherOptions(suggestions)
              : renderOption("keep", t.isSeparate)}
          </fieldset>
        </Form>
      )}
    </WhenLoaded>
  );
}

function submitDecision(
  transfer: BankTransfer,
  suggestions: Suggestions,
  values: FormValues,
): Promise<unknown> {
  const [kind, id = ""] = values.text("decision").split(" ");
  const path = { id: transfer.id };
  if (kind === "ignore") return api.post("/transfers/{id}/ignore", { path });
  if (kind === "cash") return api.post("/transfers/{id}/cash", { path });
  if (kind === "return")
    return api.post("/transfers/{id}/return", { path, body: { creditId: id } });
  if (kind === "confirm") {
    const recordedIds = values.getAll("recorded");
    if (recordedIds.length === 0) throw new InputError(explain.TRANSFER_AMOUNT);
    const body = { recordedIds, difference: Number(values.text("difference")) };
    return api.post("/transfers/{id}/confirm", { path, version: transfer.version, body });
  }
  if (kind === "keep") return api.post("/transfers/{id}/keep", { path });
  if (kind === "bill")
    return api.post("/job-bills/{id}/settle", {
      path: { id },
      body: {
        transferIds: [transfer.id],
        isPaidInFull: values.has("discount"),
        discount: Number(values.text("discount")),
      },
    });
  const invoiceId = suggestions.accounts.find(
    ({ accountId }) => accountId === id,
  )?.invoiceId;
  if (invoiceId && transfer.amount > 0)
    return api.post("/transfers/{id}/match", { path, body: { invoiceId } });
  const parts = kind === "account" ? [{ accountId: id }] : readParts(values, transfer);
  return api.post("/transfers/{id}/assign", { path, body: { parts } });
}

/** Returns whether all or part of the transfer seems to belong to another building that uses the same bank account. */
const mayBeForOtherBuilding = ({ held }: BankTransfer): boolean => held === "elsewhere";

/**
 * Reads from the form how much of the transfer goes to each payer.
 * The API accepts parts that add up to less than the transfer, which would hide a typing error. So this function
 * requires the full amount, unless the rest may belong to another building.
 */
function readParts(
  { getAll }: FormValues,
  transfer: BankTransfer,
): { accountId: string; amount: number }[] {
  const transferAmount = Math.abs(transfer.amount);
  const amounts = getAll("amount").map((text) => toMinorUnits(text, transfer.currency));
  const parts = getAll("account").map((accountId, index) => ({
    accountId,
    amount: amounts[index] ?? transferAmount,
  }));
  const total = parts.reduce((sum, { amount }) => sum + amount, 0);
  if (mayBeForOtherBuilding(transfer) ? total > transferAmount : total !== transferAmount)
    throw new InputError(explain.TRANSFER_AMOUNT);
  return parts;
}

function PartFields({ transfer, max }: { transfer: BankTransfer; max: number }): VNode {
  const [partCount, setPartCount] = useState(1);
  const hasAmounts = partCount > 1 || mayBeForOtherBuilding(transfer);
  const accounts = useAllPages("/buildings/{id}/payer-accounts", {
    path: { id: transfer.buildingId },
  });
  return (
    <div class="ms-4 mb-3">
      <WhenLoaded query={accounts}>
        {(items) => {
          const choices = items
            .map(({ id, name, address }) => [id, `${name}, ${address}`] as const)
            .sort(([, a], [, b]) => a.localeCompare(b));
          return Array.from({ length: partCount }, (_, index) => (
            <div
              key={index}
              class={hasAmounts ? "row row-cols-1 row-cols-sm-2 gx-3" : ""}
            >
              <Select
                name="account"
                label={t.payer}
                choices={[["", moneyTexts.choose], ...choices]}
              />
              {hasAmounts && <AmountField currency={transfer.currency} max={max} />}
            </div>
          ));
        }}
      </WhenLoaded>
      <div class="d-flex flex-wrap gap-2">
        <button
          type="button"
          class="btn btn-secondary btn-sm"
          onClick={() => setPartCount(partCount + 1)}
        >
          {t.addPayer}
        </button>
        {partCount > 1 && (
          <button
            type="button"
            class="btn btn-secondary btn-sm"
            onClick={() => setPartCount(partCount - 1)}
          >
            {t.removePayer}
          </button>
        )}
      </div>
    </div>
  );
}
