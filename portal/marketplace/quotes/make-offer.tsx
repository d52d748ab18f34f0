/**
 * The page on which a provider writes an offer. The number of lines is kept in the URL, so that after a reload the
 * saved draft can be restored into all of them.
 */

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
import { explain } from "../error-texts.ts";
import { HoursFields, readTimeRange } from "../fields.tsx";
import { useBuildingById } from "../hooks.ts";
import { translateMask } from "../parts.tsx";
import { terms } from "../words.ts";
import { CounterProposals, formatDuration, type Offer } from "./offer.tsx";
import { t } from "./words.ts";

const MAX_LINES = 50;
const DURATION_MINUTES = [30, 60, 90, 120, 180, 240, 360, 480];

export default function MakeOffer({ id }: { id: string }): VNode {
  return (
    <Page title={t.makeOffer} back={`/app/quotes/${id}`}>
      <WhenLoaded query={useApi("/quotes/{id}", { path: { id } })}>
        {(quote) => (
          <>
            <Card title={quote.title}>
              <div class="prose">{translateMask(quote.description)}</div>
              <CounterProposals
                quote={quote}
                version={quote.offers.at(-1)?.version ?? 0}
              />
            </Card>
            <OfferForm quote={quote} />
          </>
        )}
      </WhenLoaded>
    </Page>
  );
}

function OfferForm({ quote }: { quote: Quote }): VNode {
  const { id, buildingId, currency } = quote;
  const { path, query, route } = useLocation();
  const timeZone = useBuildingById(buildingId)?.timeZone;
  const rate = useApi("/buildings/{id}/marketplace", { path: { id: buildingId } }).data
    ?.commissionRate;
  const previousOffer = quote.offers.at(-1);
  const { from, to } =
    quote.counters.findLast(
      ({ offerVersion }) => offerVersion === previousOffer?.version,
    ) ?? {};
  const length = Math.min(
    MAX_LINES,
    Math.max(Number(query.lines) || 1, previousOffer?.lines.length ?? 1),
  );
  const numbers = Array.from({ length }, (_, index) => index + 1);
  const durations = new Set([
    ...DURATION_MINUTES,
    ...(previousOffer?.minutes ? [previousOffer.minutes] : []),
  ]);

  async function send(values: FormValues): Promise<void> {
    const hours = readTimeRange(values, timeZone);
    const minutes = Number(values.text("minutes")) || undefined;
    if (minutes && minutes * 60_000 > Date.parse(hours.to) - Date.parse(hours.from))
      throw new InputError(t.tooLong);
    const lines = numbers.flatMap((number) => readLine(values, number, currency));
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
          <LineFields
            key={number}
            number={number}
            currency={currency}
            line={previousOffer?.lines[number - 1]}
          />
        ))}
        {length < MAX_LINES && (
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
        <HoursFields
          timeZone={timeZone}
          initial={from && to ? { from, to } : previousOffer}
        />
        <Select
          name="minutes"
          label={t.duration}
          help={t.durationHelp}
          initial={String(previousOffer?.minutes ?? 0)}
          choices={[
            ["0", t.wholeTime],
            ...[...durations].map(
              (minutes) => [String(minutes), formatDuration(minutes)] as const,
            ),
          ]}
        />
        <TextArea name="message" label={t.message} rows={3} maxLength={2_000} optional />
      </Form>
    </Card>
  );
}

const LineFields = ({
  number,
  currency,
  line,
}: {
  number: number;
  currency: string;
  line: Offer["lines"][number] | undefined;
}): VNode => (
  <div class={`row gx-3 ${number > 1 ? "border-top pt-3" : ""}`}>
    <div class="col-12 col-md-5">
      <Field
        name={`text${number}`}
        label={t.line({ count: number })}
        initial={line?.text}
        maxLength={200}
        optional={number > 1}
      />
    </div>
    <div class="col-7 col-md-4">
      <CurrencyField
        name={`price${number}`}
        label={terms.price}
        currency={currency}
        initial={line?.amount}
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
        initial={(line?.taxRate ?? 0) / 100}
      />
    </div>
  </div>
);

/**
 * Reads one line of the offer from the form. Returns an empty list if the line is blank.
 * @throws InputError if only the text or only the price is filled in
 */
function readLine(values: FormValues, number: number, currency: string): Offer["lines"] {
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
