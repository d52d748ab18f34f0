/** The buttons for what the customer or the provider can do with a quote in its current status. */

import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { api, type Quote } from "../../api/api.ts";
import { toMinorUnits } from "../../language/format.ts";
import { DialogButton } from "../../ui/dialog.tsx";
import { CheckField, TextArea } from "../../ui/fields.tsx";
import type { FormValues } from "../../ui/form.tsx";
import { CurrencyField } from "../../ui/number-field.tsx";
import { InputError } from "../../ui/problem.tsx";
import { common } from "../../ui/words.ts";
import { explain } from "../error-texts.ts";
import { HoursFields, readTimeRange } from "../fields.tsx";
import { type Party, useBuildingById } from "../hooks.ts";
import { terms } from "../words.ts";
import { OrderForm } from "./accept.tsx";
import type { Offer } from "./offer.tsx";
import { isOpen } from "./rows.tsx";
import { t } from "./words.ts";

export function QuoteActions({ quote, party }: { quote: Quote; party: Party }): VNode {
  const { id, status, jobId } = quote;
  const offer = quote.offers.at(-1);

  return (
    <div class="market-steps d-flex flex-wrap gap-2">
      {jobId && (
        <a class="btn btn-primary" href={`/app/jobs/${jobId}`}>
          {t.toJob}
        </a>
      )}
      {isOpen(quote) && party === "provider" && (
        <>
          <a
            class={`btn btn-${status === "offered" ? "secondary" : "primary"}`}
            href={`/app/quotes/${id}/offer`}
          >
            {offer ? t.changeOffer : t.makeOffer}
          </a>
          {status === "offered" ? (
            <EndQuoteButton id={id} action="withdraw" title={t.withdrawOffer} />
          ) : (
            <EndQuoteButton id={id} action="decline" title={t.decline} />
          )}
        </>
      )}
      {isOpen(quote) &&
        party === "customer" &&
        (offer ? (
          <>
            <OrderForm quote={quote} offer={offer} />
            <CounterProposalButton quote={quote} offer={offer} />
            <EndQuoteButton id={id} action="decline" title={t.decline} />
          </>
        ) : (
          <EndQuoteButton id={id} action="withdraw" title={t.withdraw} />
        ))}
    </div>
  );
}

const EndQuoteButton = ({
  id,
  action,
  title,
}: {
  id: string;
  action: "decline" | "withdraw";
  title: string;
}): VNode => (
  <DialogButton
    worksWhenRetired
    title={title}
    kind="danger"
    draft={`quote/${id}/end`}
    explain={explain}
    onSubmit={({ optional }) =>
      api.post(`/quotes/{id}/${action}`, {
        path: { id },
        body: { reason: optional("reason") },
      })
    }
  >
    <p>{t.ends}</p>
    <TextArea name="reason" label={terms.reason} rows={2} maxLength={500} optional />
  </DialogButton>
);

function CounterProposalButton({
  quote: { id, buildingId, currency },
  offer,
}: {
  quote: Quote;
  offer: Offer;
}): VNode {
  const timeZone = useBuildingById(buildingId)?.timeZone;
  const [hasTime, setHasTime] = useState(false);
  function send(values: FormValues): Promise<unknown> {
    const [price, message] = [values.optional("price"), values.optional("message")];
    if (!price && !message && !hasTime) throw new InputError(t.counterEmpty);
    const amount = price === undefined ? undefined : toMinorUnits(price, currency);
    return api.post("/quotes/{id}/counter", {
      path: { id },
      body: { amount, message, ...(hasTime && readTimeRange(values, timeZone)) },
    });
  }
  return (
    <DialogButton
      title={t.propose}
      submit={common.send}
      draft={`quote/${id}/counter`}
      explain={explain}
      onSubmit={send}
      onDone={() => setHasTime(false)}
    >
      <p>{t.counterHelp}</p>
      <CurrencyField name="price" label={terms.price} currency={currency} optional />
      {/* The checkbox has no name, so that restoring a saved draft of the form doesn't tick it. */}
      <CheckField name="" label={t.otherTime} initial={hasTime} onChange={setHasTime} />
      {hasTime && <HoursFields timeZone={timeZone} initial={offer} />}
      <TextArea name="message" label={t.message} rows={3} maxLength={2_000} optional />
    </DialogButton>
  );
}
