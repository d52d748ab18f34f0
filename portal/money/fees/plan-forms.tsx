import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type ChargePlan } from "../../api/api.ts";
import { patchChanges } from "../../api/patch-changes.ts";
import { t as invoiceTexts } from "../../invoices/words.ts";
import { toMinorUnits } from "../../language/format.ts";
import { getToday } from "../../language/period.ts";
import { useBuilding } from "../../shell/person.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { Field, Select } from "../../ui/fields.tsx";
import type { FormValues } from "../../ui/form.tsx";
import { CurrencyField, NumberField } from "../../ui/number-field.tsx";
import { common } from "../../ui/words.ts";
import { firstOfMonth, formatPeriodName } from "../calendar.ts";
import { automationModes, bases, intervals, payers, t } from "./words.ts";

const NameField = ({ plan }: { plan?: ChargePlan }): VNode => (
  <Field
    name="name"
    label={t.name}
    help={t.nameHelp}
    initial={plan?.name}
    maxLength={120}
  />
);

const PlanAmountField = (props: { currency: string; initial?: number }): VNode => (
  <CurrencyField
    name="amount"
    label={invoiceTexts.amount}
    help={t.amountHelp}
    min={0}
    {...props}
  />
);

const AutomationField = ({ plan }: { plan?: ChargePlan }): VNode => (
  <Select
    name="automatic"
    label={t.automatic}
    choices={Object.entries(automationModes)}
    initial={plan?.automatic ?? "none"}
  />
);

const readEditableFields = ({ text }: FormValues) => ({
  name: text("name"),
  automatic:
    text("automatic") === "none" ? null : (text("automatic") as ChargePlan["automatic"]),
});

export function NewPlan({
  currency,
  staysOnPage,
}: {
  currency: string;
  staysOnPage?: true;
}): VNode {
  const { id, timeZone } = useBuilding();
  const { route } = useLocation();

  async function create(values: FormValues): Promise<void> {
    const { text } = values;
    const taxRate = Math.round(Number(text("tax")) * 100);
    const plan = await api.post("/buildings/{id}/charge-plans", {
      path: { id },
      body: {
        ...readEditableFields(values),
        amount: toMinorUnits(text("amount"), currency),
        basis: text("basis") as ChargePlan["basis"],
        interval: text("interval") as ChargePlan["interval"],
        payer: text("payer") as ChargePlan["payer"],
        from: text("from"),
        dueDay: Number(text("dueDay")),
        ...(taxRate > 0 && { taxRate, taxCategory: "S" }),
      },
    });
    if (!staysOnPage) route(`/app/money/plans/${plan.id}`);
  }

  return (
    <DialogButton
      worksWhenRetired={false}
      title={t.newPlan}
      submit={common.save}
      openerKind="primary"
      draft={`plan/${id}`}
      onSubmit={create}
    >
      <NameField />
      <PlanAmountField currency={currency} />
      <Select name="basis" label={t.basis} choices={Object.entries(bases)} />
      <div class="row row-cols-1 row-cols-sm-2 gx-3">
        <Select name="interval" label={t.interval} choices={Object.entries(intervals)} />
        <Select name="payer" label={t.whoPays} choices={Object.entries(payers)} />
        <Field
          name="from"
          label={t.firstDay}
          type="date"
          initial={firstOfMonth(getToday(timeZone))}
        />
        <NumberField name="dueDay" label={t.dueDay} min={1} max={28} initial={3} />
      </div>
      <NumberField name="tax" label={t.tax} max={100} places={2} unit="%" optional />
      <AutomationField />
    </DialogButton>
  );
}

export function ChangeAmount(props: {
  plan: ChargePlan;
  currency: string;
  period: string;
  periods: readonly string[];
}): VNode {
  const { plan, currency, period, periods } = props;
  return (
    <DialogButton
      title={t.changeAmount}
      submit={common.save}
      onSubmit={({ text }) =>
        api.patch("/charge-plans/{id}", {
          path: { id: plan.id },
          version: plan.version,
          body: {
            amount: toMinorUnits(text("amount"), currency),
            amountFrom: text("amountFrom"),
          },
        })
      }
    >
      <p>{t.editHelp}</p>
      <PlanAmountField currency={currency} initial={plan.amount} />
      <Select
        name="amountFrom"
        label={t.amountFrom}
        choices={periods.map((value) => [value, formatPeriodName(value)])}
        initial={period}
      />
    </DialogButton>
  );
}

export const EditPlan = ({ plan }: { plan: ChargePlan }): VNode => (
  <DialogButton
    title={t.editPlan}
    isEditing
    submit={common.save}
    onSubmit={(values) =>
      patchChanges("/charge-plans/{id}", {
        stored: plan,
        path: { id: plan.id },
        version: plan.version,
        body: { ...readEditableFields(values), to: values.optional("to") ?? null },
      })
    }
  >
    <p>{t.editHelp}</p>
    <NameField plan={plan} />
    <Field
      name="to"
      label={t.lastDay}
      type="date"
      min={plan.from}
      initial={plan.to ?? undefined}
      optional
    />
    <AutomationField plan={plan} />
  </DialogButton>
);
