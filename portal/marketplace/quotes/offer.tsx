/** What the two sides have proposed. */
import type { VNode } from "preact";
import type { Quote } from "../../api/api.ts";
import { formatDateTime, formatMoney } from "../../language/format.ts";
import { locale } from "../../language/language.ts";
import { FactList } from "../../ui/page.tsx";
import { usePlace } from "../hooks.ts";
import { dotted, policyText, span, unmasked } from "../parts.tsx";
import { terms } from "../words.ts";
import { t } from "./words.ts";

export type Offer = Quote["offers"][number];

export const duration = (minutes: number): string =>
  (minutes / 60).toLocaleString(locale(), {
    style: "unit",
    unit: "hour",
    unitDisplay: "long",
  });

export function OfferTerms({ of, offer }: { of: Quote; offer: Offer }): VNode {
  const timeZone = usePlace(of.buildingId)?.timeZone;
  const isOpen = of.status === "offered" || of.status === "countered";
  return (
    <>
      {offer.message && <p class="prose">{unmasked(offer.message)}</p>}
      <table class="table">
        <tbody>
          {offer.lines.map(({ text, amount, taxRate }, index) => (
            <tr key={index}>
              <th scope="row" class="fw-normal text-break ps-0">
                {unmasked(text)}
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
        of={[
          [terms.when, span(offer, timeZone)],
          [t.duration, offer.minutes && t.within({ hours: duration(offer.minutes) })],
          [t.validUntil, isOpen && formatDateTime(offer.expiresAt, timeZone)],
          [terms.policy, policyText(of.cancellation)],
        ]}
      />
    </>
  );
}

/** The customer's answers to one offer. */
export function Counters({ of, version }: { of: Quote; version: number }): VNode {
  const timeZone = usePlace(of.buildingId)?.timeZone;
  return (
    <>
      {of.counters
        .filter(({ offerVersion }) => offerVersion === version)
        .map(({ amount, from, to, message, createdAt }) => {
          const at = from ?? to;
          return (
            <div key={createdAt} class="border-start border-3 ps-3 my-3">
              <div class="fw-semibold">
                {dotted(
                  t.counter,
                  amount && formatMoney(amount, of.currency),
                  from && to
                    ? span({ from, to }, timeZone)
                    : at && formatDateTime(at, timeZone),
                )}
              </div>
              {message && <div class="prose">{unmasked(message)}</div>}
            </div>
          );
        })}
    </>
  );
}

export function History({ of }: { of: Quote }): VNode | null {
  const timeZone = usePlace(of.buildingId)?.timeZone;
  if (of.offers.length < 2) return null;
  return (
    <details class="card card-body d-block mb-3">
      <summary>{t.history}</summary>
      {of.offers.slice(0, -1).map((offer) => (
        <div key={offer.version} class="mt-3">
          <div class="fw-semibold">
            {dotted(
              t.offer,
              formatMoney(offer.amount, offer.currency),
              span(offer, timeZone),
            )}
          </div>
          {offer.message && <div class="prose">{unmasked(offer.message)}</div>}
          <Counters of={of} version={offer.version} />
        </div>
      ))}
    </details>
  );
}
