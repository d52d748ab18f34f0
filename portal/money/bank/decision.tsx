/** What a transfer is. Nothing is chosen beforehand, so a double click can't decide the next one too. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { type Answer, api, type BankTransfer } from "../../api/api.ts";
import { useAll, useApi } from "../../api/hooks.ts";
import { AmountField } from "../../invoices/fields.tsx";
import { day, minorUnits, money } from "../../language/format.ts";
import { Check, Select } from "../../ui/fields.tsx";
import { Form, type Values } from "../../ui/form.tsx";
import { Loaded } from "../../ui/loaded.tsx";
import { InputError } from "../../ui/problem.tsx";
import { tell } from "../../ui/toast.tsx";
import { listNames, useFlats } from "../flats.tsx";
import { t as all } from "../words.ts";
import { explain, reasons, recordedKinds, t } from "./words.ts";

type Suggestions = Answer<"get", "/transfers/{id}/suggestions">;

export function Decision({ of }: { of: BankTransfer }): VNode {
  const [chosen, setChosen] = useState("");
  const option = (value: string, label: string): VNode => (
    <Check
      key={value}
      type="radio"
      name="decision"
      value={value}
      label={label}
      required
      onChange={() => setChosen(value)}
    />
  );
  const flats = useFlats();
  const namePayer = ({ name, unitIds }: Suggestions["accounts"][number]): string =>
    [name, listNames(flats.find(unitIds))].filter(Boolean).join(" · ");
  const sum = (amount: number): string => money(amount, of.currency);
  const [otherPayer, noPayer] = isShared(of)
    ? [t.onlyPart, t.otherBuilding]
    : [t.otherPayer, t.noPayer];
  return (
    <Loaded from={useApi("/transfers/{id}/suggestions", { path: { id: of.id } })}>
      {(found) => (
        <Form
          submit={t.book}
          explain={explain}
          onSubmit={async (values) => {
            await decide(of, found, values);
            tell(t.booked);
          }}
        >
          {found.rest < Math.abs(of.amount) && (
            <p class="fw-semibold mt-3">{t.rest({ sum: sum(found.rest) })}</p>
          )}
          <fieldset class="my-3">
            <legend class="h6">{of.amount > 0 ? t.whose : t.whatFor}</legend>
            {found.credits.map((one) =>
              option(
                `return ${one.id}`,
                t.takesBack({ credit: `${one.name ?? t.noName}, ${day(one.day)}` }) +
                  (one.amount < -of.amount
                    ? ` · ${t.fee({ sum: sum(-of.amount - one.amount) })}`
                    : ""),
              ),
            )}
            {found.recorded.length > 0 && option("confirm", t.recorded)}
            {chosen === "confirm" && (
              <div class="ms-4">
                {found.recorded.map((one, at) => (
                  <Check
                    key={one.id}
                    name="recorded"
                    value={one.id}
                    initial={at === 0 && one.amount === of.amount}
                    label={[
                      recordedKinds[one.kind],
                      one.name,
                      day(one.day),
                      sum(one.amount),
                    ]
                      .filter(Boolean)
                      .join(" · ")}
                  />
                ))}
              </div>
            )}
            {found.accounts.map((one) =>
              option(
                `account ${one.accountId}`,
                `${of.amount > 0 ? `${namePayer(one)} · ${t.owes({ sum: sum(one.open) })}` : t.paysBack({ name: namePayer(one) })} (${one.reasons.map((reason) => reasons[reason]).join(", ")})`,
              ),
            )}
            {option("parts", of.amount > 0 ? otherPayer : t.paysBackOther)}
            {chosen === "parts" && <Parts of={of} most={found.rest} />}
            {option("cash", of.amount > 0 ? t.cashIn : t.cashOut)}
            {option("ignore", of.amount > 0 ? noPayer : t.expense)}
          </fieldset>
        </Form>
      )}
    </Loaded>
  );
}

function decide(of: BankTransfer, found: Suggestions, values: Values): Promise<unknown> {
  const [kind, id = ""] = values.text("decision").split(" ");
  const path = { id: of.id };
  if (kind === "ignore") return api.post("/transfers/{id}/ignore", { path });
  if (kind === "cash") return api.post("/transfers/{id}/cash", { path });
  if (kind === "return")
    return api.post("/transfers/{id}/return", { path, body: { creditId: id } });
  if (kind === "confirm") {
    const recordedIds = values.all("recorded");
    if (recordedIds.length === 0) throw new InputError(explain.TRANSFER_AMOUNT);
    return api.post("/transfers/{id}/confirm", { path, body: { recordedIds } });
  }
  const invoiceId = found.accounts.find(({ accountId }) => accountId === id)?.invoiceId;
  if (invoiceId && of.amount > 0)
    return api.post("/transfers/{id}/match", { path, body: { invoiceId } });
  const parts = kind === "account" ? [{ accountId: id }] : partsIn(values, of);
  return api.post("/transfers/{id}/assign", { path, body: { parts } });
}

/** A part of it may be for another building with the same bank account. */
const isShared = ({ held }: BankTransfer): boolean => held === "elsewhere";

/** The API always takes less than the whole, but then a typing error would go unnoticed. */
function partsIn(
  { all }: Values,
  of: BankTransfer,
): { accountId: string; amount: number }[] {
  const whole = Math.abs(of.amount);
  const amounts = all("amount").map((one) => minorUnits(one, of.currency));
  const parts = all("account").map((accountId, at) => ({
    accountId,
    amount: amounts[at] ?? whole,
  }));
  const total = parts.reduce((sum, { amount }) => sum + amount, 0);
  if (isShared(of) ? total > whole : total !== whole)
    throw new InputError(explain.TRANSFER_AMOUNT);
  return parts;
}

function Parts({ of, most }: { of: BankTransfer; most: number }): VNode {
  const [parts, setParts] = useState(1);
  const hasAmounts = parts > 1 || isShared(of);
  const accounts = useAll("/buildings/{id}/payer-accounts", {
    path: { id: of.buildingId },
  });
  return (
    <div class="ms-4 mb-3">
      <Loaded from={accounts}>
        {(items) => {
          const choices = items
            .map(({ id, name, address }) => [id, `${name}, ${address}`] as const)
            .sort(([, a], [, b]) => a.localeCompare(b));
          return Array.from({ length: parts }, (_, at) => (
            <div key={at} class={hasAmounts ? "row row-cols-1 row-cols-sm-2 gx-3" : ""}>
              <Select
                name="account"
                label={t.payer}
                choices={[["", all.choose], ...choices]}
              />
              {hasAmounts && <AmountField currency={of.currency} most={most} />}
            </div>
          ));
        }}
      </Loaded>
      <div class="d-flex flex-wrap gap-2">
        <button
          type="button"
          class="btn btn-secondary btn-sm"
          onClick={() => setParts(parts + 1)}
        >
          {t.addPayer}
        </button>
        {parts > 1 && (
          <button
            type="button"
            class="btn btn-secondary btn-sm"
            onClick={() => setParts(parts - 1)}
          >
            {t.removePayer}
          </button>
        )}
      </div>
    </div>
  );
}
