/** A provider's offer. The number of its lines is in the address, so that a draft finds its fields after a reload. */

import { Plus } from "lucide-preact";
import type { VNode } from "preact";
import { useLocation } from "preact-iso/router";
import { api, type Quote } from "../../api/api.ts";
import { useApi } from "../../api/hooks.ts";
import { toMinorUnits } from "../../language/format.ts";
import { locale } from "../../language/language.ts";
import { Field, Select, TextArea } from "../../ui/fields.tsx";
import { Form, type FormValues } from "../../ui/form.tsx";
import { WhenLoaded } from "../../ui/loaded.tsx";
import { CurrencyField, NumberField } from "../../ui/number-field.tsx";
import { Card, Page } from "../../ui/page.tsx";
import { InputError } from "../../ui/problem.tsx";
import { HoursFields, hoursOf } from "../fields.tsx";
import { usePlace } from "../hooks.ts";
import { unmasked } from "../parts.tsx";
import { explain } from "../refusals.ts";
import { terms } from "../words.ts";
import { Counters, duration, type Offer } from "./offer.tsx";
import { t } from "./words.ts";

const MOST_LINES = 50;
const MINUTES = [30, 60, 90, 120, 180, 240, 360, 480];

export default function MakeOffer({ id }: { id: string }): VNode {
  return (
    <Page title={t.makeOffer} back={`/app/quotes/${id}`}>
      <WhenLoaded from={useApi("/quotes/{id}", { path: { id } })}>
        {(one) => (
          <>
            <Card title={one.title}>
              <div class="prose">{unmasked(one.description)}</div>
              <Counters of={one} version={one.offers.at(-1)?.version ?? 0} />
            </Card>
            <OfferForm of={one} />
          </>
        )}
      </WhenLoaded>
    </Page>
  );
}

function OfferForm({ of }: { of: Quote }): VNode {
  const { id, buildingId, currency } = of;
  const { path, query, route } = useLocation();
  const timeZone = usePlace(buildingId)?.timeZone;
  const rate = useApi("/buildings/{id}/marketplace", { path: { id: buildingId } }).data
    ?.commissionRate;
  const before = of.offers.at(-1);
  const { from, to } =
    of.counters.findLast(({ offerVersion }) => offerVersion === before?.version) ?? {};
  const length = Math.min(
    MOST_LINES,
    Math.max(Number(query.lines) || 1, before?.lines.length ?? 1),
  );
  const numbers = Array.from({ length }, (_, index) => index + 1);
  const durations = new Set([...MINUTES, ...(before?.minutes ? [before.minutes] : [])]);

  async function send(values: FormValues): Promise<void> {
    const hours = hoursOf(values, timeZone);
    const minutes = Number(values.text("minutes")) || undefined;
    if (minutes && minutes * 60_000 > Date.parse(hours.to) - Date.parse(hours.from))
      throw new InputError(t.tooLong);
    const lines = numbers.flatMap((number) => lineOf(values, number, currency));
    await api.post("/quotes/{id}/offers", {
      path: { id },
      body: { lines, ...hours, minutes, message: values.optional("message") },
    });
    route(`/app/quotes/${id}`, true);
  }

  return (
    <Card>
      <Form
        draft={`quote/${id}/offer`}
        submit={t.sendOffer}
        explain={explain}
        onSubmit={send}
      >
        <h2 class="h5">{terms.price}</h2>
        {numbers.map((number) => (
          <Line
            key={number}
            number={number}
            currency={currency}
            of={before?.lines[number - 1]}
          />
        ))}
        {length < MOST_LINES && (
          <button
            type="button"
            class="btn btn-secondary btn-sm mb-2"
            onClick={() => route(`${path}?lines=${length + 1}`, true)}
          >
            <Plus aria-hidden="true" /> {t.addLine}
          </button>
        )}
        {rate ? (
          <p class="form-text">
            {t.commission({ rate: (rate / 100).toLocaleString(locale()) })}
          </p>
        ) : null}
        <h2 class="h5 mt-3">{terms.when}</h2>
        <HoursFields timeZone={timeZone} initial={from && to ? { from, to } : before} />
        <Select
          name="minutes"
          label={t.duration}
          help={t.durationHelp}
          initial={String(before?.minutes ?? 0)}
          choices={[
            ["0", t.wholeTime],
            ...[...durations].map((one) => [String(one), duration(one)] as const),
          ]}
        />
        <TextArea name="message" label={t.message} rows={3} maxLength={2_000} optional />
      </Form>
    </Card>
  );
}

const Line = ({
  number,
  currency,
  of,
}: {
  number: number;
  currency: string;
  of: Offer["lines"][number] | undefined;
}): VNode => (
  <div class={`row gx-3 ${number > 1 ? "border-top pt-3" : ""}`}>
    <div class="col-12 col-md-5">
      <Field
        name={`text${number}`}
        label={t.line({ count: number })}
        initial={of?.text}
        maxLength={200}
        optional={number > 1}
      />
    </div>
    <div class="col-7 col-md-4">
      <CurrencyField
        name={`price${number}`}
        label={terms.price}
        currency={currency}
        initial={of?.amount}
        optional={number > 1}
      />
    </div>
    <div class="col-5 col-md-3">
      <NumberField
        name={`tax${number}`}
        label={t.tax}
        max={50}
        places={2}
        unit="%"
        initial={(of?.taxRate ?? 0) / 100}
      />
    </div>
  </div>
);

/** An empty line is left out. @throws InputError */
function lineOf(values: FormValues, number: number, currency: string): Offer["lines"] {
  const [text, price] = [values.text(`text${number}`), values.text(`price${number}`)];
  if (!text && !price) return [];
  if (!text || !price) throw new InputError(t.halfLine({ count: number }));
  return [
    {
      text,
      amount: toMinorUnits(price, currency),
      taxRate: Math.round(Number(values.text(`tax${number}`)) * 100),
    },
  ];
}
