/**
 * The form in which a manager decides what a bank transfer was for. No option is preselected, so that a double click
 * can't also decide the next transfer.
 */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type BankTransfer, type ResponseBody } from "../../api/api.ts";
import { useAllPages, useApi } from "../../api/hooks.ts";
import { AmountField } from "../../invoices/fields.tsx";
import { formatDay, formatMoney, toMinorUnits } from "../../language/format.ts";
import { CheckField, Select } from "../../ui/fields.tsx";
import { Form, type FormValues } from "../../ui/form.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { InputError } from "../../ui/problem.tsx";
import { showToast } from "../../ui/toast.tsx";
import { joinFlatNames, useFlats } from "../flats.tsx";
import { t as moneyTexts } from "../words.ts";
import { explain, reasons, recordedKinds, t } from "./words.ts";

type Suggestions = ResponseBody<"get", "/transfers/{id}/suggestions">;

export function DecisionForm({ transfer }: { transfer: BankTransfer }): VNode {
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
          }}
        >
          {suggestions.rest < Math.abs(transfer.amount) && (
            <p class="fw-semibold mt-3">
              {t.rest({ sum: formatAmount(suggestions.rest) })}
            </p>
          )}
          <fieldset class="my-3">
            <legend class="h6">{transfer.amount > 0 ? t.whose : t.whatFor}</legend>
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
            {suggestions.recorded.length > 0 && renderOption("confirm", t.recorded)}
            {choice === "confirm" && (
              <div class="ms-4">
                {suggestions.recorded.map((payment, index) => (
                  <CheckField
                    key={payment.id}
                    name="recorded"
                    value={payment.id}
                    initial={index === 0 && payment.amount === transfer.amount}
                    label={[
                      recordedKinds[payment.kind],
                      payment.name,
                      formatDay(payment.day),
                      formatAmount(payment.amount),
                    ]
                      .filter(Boolean)
                      .join(" · ")}
                  />
                ))}
              </div>
            )}
            {suggestions.accounts.map((account) =>
              renderOption(
                `account ${account.accountId}`,
                `${transfer.amount > 0 ? `${formatPayer(account)} · ${t.owes({ sum: formatAmount(account.open) })}` : t.paysBack({ name: formatPayer(account) })} (${account.reasons.map((reason) => reasons[reason]).join(", ")})`,
              ),
            )}
            {renderOption(
              "parts",
              transfer.amount > 0 ? otherPayerLabel : t.paysBackOther,
            )}
            {choice === "parts" && (
              <PartFields transfer={transfer} max={suggestions.rest} />
            )}
            {renderOption("cash", transfer.amount > 0 ? t.cashIn : t.cashOut)}
            {renderOption("ignore", transfer.amount > 0 ? noPayerLabel : t.expense)}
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
    return api.post("/transfers/{id}/confirm", { path, body: { recordedIds } });
  }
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
