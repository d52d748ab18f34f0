/** The page on which a manager writes a draft invoice. The draft's own page then shows the totals and can issue it. */
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type BillingSettings } from "../../api/api.ts";
import { t as invoiceTexts } from "../../invoices/words.ts";
import { toMinorUnits } from "../../language/format.ts";
import { withQuery } from "../../shell/address.ts";
import { useBuilding } from "../../shell/person.ts";
import { type Choices, Field, TextArea } from "../../ui/fields.tsx";
import { Form, type FormValues } from "../../ui/form.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { CurrencyField, NumberField } from "../../ui/number-field.tsx";
import { Card, Page } from "../../ui/page.tsx";
import { t as feeTexts } from "../fees/words.ts";
import { SetUpFirst, useSettings } from "../money-page.tsx";
import { openAccount, PayerChoice, WithPayers } from "../payers/payer-choice.tsx";
import { t as moneyTexts } from "../words.ts";
import { explain, t } from "./words.ts";

const MAX_LINES = 100;

export default function WriteInvoice(): VNode {
  return (
    <Page title={t.write} back="/app/money/invoices">
      <WhenLoaded query={useSettings(useBuilding().id)}>
        {({ currency, ...settings }) =>
          currency ? (
            <WithPayers>
              {(payers) => (
                <InvoiceForm {...settings} currency={currency} payers={payers} />
              )}
            </WithPayers>
          ) : (
            <SetUpFirst>{moneyTexts.needsCurrency}</SetUpFirst>
          )
        }
      </WhenLoaded>
    </Page>
  );
}

interface Props extends Pick<BillingSettings, "buildingId" | "taxRate" | "taxCategory"> {
  currency: string;
  payers: Choices;
}

function InvoiceForm({ buildingId, currency, payers, ...taxDefaults }: Props): VNode {
  // The number of lines is kept in the URL, so that after a reload all lines exist and their typed values can be
  // restored.
  const { path, query, route } = useLocation();
  const count = Math.min(MAX_LINES, Math.max(1, Number(query.lines) || 1));
  const numbers = Array.from({ length: count }, (_, index) => index + 1);
  const setCount = (lines: number): void =>
    route(withQuery(path, { ...query, lines: String(lines) }), true);

  async function save(values: FormValues): Promise<void> {
    const { text, optional } = values;
    const enteredLines = numbers.map((number) => ({
      text: text(`text${number}`),
      quantity: Math.round(Number(text(`quantity${number}`)) * 1_000),
      unitPrice: toMinorUnits(text(`price${number}`), currency),
      taxRate: Math.round(Number(text(`tax${number}`)) * 100),
    }));
    // An invoice must not mix taxed lines with lines that are outside the scope of tax. So if a line or the building's
    // default has a tax rate, the lines without tax get the category "E" (exempt).
    const untaxedCategory = [taxDefaults, ...enteredLines].some(
      ({ taxRate }) => taxRate > 0,
    )
      ? "E"
      : taxDefaults.taxCategory;
    const lines = enteredLines.map((line) => ({
      ...line,
      taxCategory: line.taxRate > 0 ? ("S" as const) : untaxedCategory,
    }));
    // A typed name and address are sent with the invoice, because an existing account with that name may have another
    // address.
    const buyer = values.has("address")
      ? { name: text("name"), address: text("address") }
      : undefined;
    const accountId = await openAccount(buildingId, values);
    const draft = await api.post("/invoices", {
      body: { buildingId, accountId, buyer, lines, note: optional("note") },
    });
    route(`/app/invoices/${draft.id}`);
  }

  return (
    <Card>
      <Form
        submit={t.saveDraft}
        draft={`invoice/${query.payer ?? buildingId}`}
        explain={explain}
        onSubmit={save}
      >
        <PayerChoice payers={payers} accountId={query.payer} />
        {numbers.map((number) => (
          <fieldset key={number} class="border-top pt-3">
            <legend class="h6 fw-semibold">{t.line({ number })}</legend>
            <Field name={`text${number}`} label={t.text} maxLength={300} />
            <div class="row row-cols-1 row-cols-sm-3 gx-3">
              <NumberField
                name={`quantity${number}`}
                label={t.quantity}
                places={3}
                min={0.001}
                initial={1}
              />
              <CurrencyField
                name={`price${number}`}
                label={t.price}
                currency={currency}
                min={0}
              />
              <NumberField
                name={`tax${number}`}
                label={feeTexts.tax}
                max={100}
                places={2}
                unit="%"
                initial={taxDefaults.taxRate / 100}
              />
            </div>
          </fieldset>
        ))}
        <div class="d-flex flex-wrap gap-2 mb-3">
          <button
            type="button"
            class="btn btn-secondary btn-sm"
            onClick={() => setCount(count + 1)}
          >
            {t.addLine}
          </button>
          {count > 1 && (
            <button
              type="button"
              class="btn btn-secondary btn-sm"
              onClick={() => setCount(count - 1)}
            >
              {t.removeLine}
            </button>
          )}
        </div>
        <TextArea
          name="note"
          label={invoiceTexts.note}
          help={invoiceTexts.printed}
          rows={2}
          maxLength={300}
          optional
        />
      </Form>
    </Card>
  );
}
