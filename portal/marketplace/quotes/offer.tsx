/** Shows a provider's offers and the customer's counter-proposals. */
import type { VNode } from "preact";
import type { Quote } from "../../api/api.ts";
import { formatDateTime, formatMoney } from "../../language/format.ts";
import { locale } from "../../language/language.ts";
import { FactList } from "../../ui/page.tsx";
import { useBuildingById } from "../hooks.ts";
import {
  describeCancellation,
  formatTimeRange,
  joinWithDots,
  translateMask,
} from "../parts.tsx";
import { terms } from "../words.ts";
import { t } from "./words.ts";

export type Offer = Quote["offers"][number];

export const formatDuration = (minutes: number): string =>
  (minutes / 60).toLocaleString(locale(), {
    style: "unit",
    unit: "hour",
    unitDisplay: "long",
  });

export function OfferTerms({ quote, offer }: { quote: Quote; offer: Offer }): VNode {
  const timeZone = useBuildingById(quote.buildingId)?.timeZone;
  const isOpen = quote.status === "offered" || quote.status === "countered";
  return (
    <>
      {offer.message && <p class="prose">{translateMask(offer.message)}</p>}
      <table class="table">
        <tbody>
          {offer.lines.map(({ text, amount, taxRate }, index) => (
            <tr key={index}>
              <th scope="row" class="fw-normal text-break ps-0">
                {translateMask(text)}
                {taxRate > 0 && (
                  <div class="small text-body-secondary">
                    {t.withTax({ rate: (taxRate / 100).toLocaleString(locale()) })}
                  </div>
                )}
              </th>
              <td class="text-end text-nowrap pe-0">
                {formatMoney(amount, offer.currency)}
              </td>
            </tr>
          ))}
          <tr class="fw-bold">
            <th scope="row" class="ps-0">
              {t.total}
            </th>
            <td class="text-end text-nowrap pe-0">
              {formatMoney(offer.amount, offer.currency)}
            </td>
          </tr>
        </tbody>
      </table>
      <FactList
        facts={[
          [terms.when, formatTimeRange(offer, timeZone)],
          [
            t.duration,
            offer.minutes && t.within({ hours: formatDuration(offer.minutes) }),
          ],
          [t.validUntil, isOpen && formatDateTime(offer.expiresAt, timeZone)],
          [terms.policy, describeCancellation(quote.cancellation)],
        ]}
      />
    </>
  );
}

/** Lists the customer's counter-proposals to one version of the offer. */
export function CounterProposals({
  quote,
  version,
}: {
  quote: Quote;
  version: number;
}): VNode {
  const timeZone = useBuildingById(quote.buildingId)?.timeZone;
  return (
    <>
      {quote.counters
        .filter(({ offerVersion }) => offerVersion === version)
        .map(({ amount, from, to, message, createdAt }) => {
          const singleTime = from ?? to;
          return (
            <div key={createdAt} class="border-start border-3 ps-3 my-3">
              <div class="fw-semibold">
                {joinWithDots(
                  t.counter,
                  amount && formatMoney(amount, quote.currency),
                  from && to
                    ? formatTimeRange({ from, to }, timeZone)
                    : singleTime && formatDateTime(singleTime, timeZone),
                )}
              </div>
              {message && <div class="prose">{translateMask(message)}</div>}
            </div>
          );
        })}
    </>
  );
}

export function EarlierOffers({ quote }: { quote: Quote }): VNode | null {
  const timeZone = useBuildingById(quote.buildingId)?.timeZone;
  if (quote.offers.length < 2) return null;
  return (
    <details class="card card-body d-block mb-3">
      <summary>{t.history}</summary>
      {quote.offers.slice(0, -1).map((offer) => (
        <div key={offer.version} class="mt-3">
          <div class="fw-semibold">
            {joinWithDots(
              t.offer,
              formatMoney(offer.amount, offer.currency),
              formatTimeRange(offer, timeZone),
            )}
          </div>
          {offer.message && <div class="prose">{translateMask(offer.message)}</div>}
          <CounterProposals quote={quote} version={offer.version} />
        </div>
      ))}
    </details>
  );
}
