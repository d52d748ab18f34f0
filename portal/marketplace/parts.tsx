import { Star } from "lucide-preact";
import type { ComponentChildren, VNode } from "preact";
import type { Provider, Quote, Review } from "../api/api.ts";
import { formatDay, labelZone } from "../language/format.ts";
import { dateLocale, locale } from "../language/language.ts";
import { usePerson } from "../shell/person.ts";
import { Tabs } from "../ui/page.tsx";
import type { TimeRange } from "./fields.tsx";
import { terms } from "./words.ts";

/**
 * The tabs for services, quotes and jobs. Residents and staff need them, because their menu has one entry for all three
 * lists.
 */
export function MarketTabs(): VNode | null {
  const { isResident, isStaff } = usePerson();
  if (!isResident && !isStaff) return null;
  return (
    <Tabs
      label={terms.market}
      tabs={[
        ["/app/services", terms.find],
        ["/app/quotes", terms.requests],
        ["/app/jobs", terms.jobs],
      ]}
    />
  );
}

export const formatTimeRange = (
  { from, to }: TimeRange,
  timeZone: string | undefined,
): string =>
  labelZone(
    new Intl.DateTimeFormat(dateLocale(), {
      weekday: "short",
      day: "numeric",
      month: "short",
      hour: "numeric",
      minute: "2-digit",
      ...(timeZone && { timeZone }),
    }).formatRange(new Date(from), new Date(to)),
    from,
    timeZone,
  );

export const joinWithDots = (...parts: unknown[]): string =>
  parts.filter(Boolean).join(" · ");

/** Translates the English placeholder with which the API hides contact details in a text until a job is booked. */
export const translateMask = (text: string): string =>
  text.replaceAll("[hidden until a job is booked]", terms.masked);

export function Stars({ stars }: { stars: number }): VNode {
  const number = stars.toLocaleString(locale());
  return (
    <span
      class="d-inline-flex align-items-center gap-1"
      role="img"
      aria-label={terms.stars({ count: number })}
    >
      <Star class="text-warning-emphasis" fill="currentColor" aria-hidden="true" />
      {number}
    </span>
  );
}

export const Rating = ({ rating }: { rating: Provider["rating"] }): VNode =>
  rating.average === null ? (
    <span class="text-body-secondary">{terms.noReviews}</span>
  ) : (
    <span class="d-inline-flex flex-wrap align-items-center gap-2">
      <Stars stars={rating.average} />
      <span class="text-body-secondary">
        ({terms.reviewCount({ count: rating.count })})
      </span>
    </span>
  );

/** Describes a cancellation policy: what percentage a customer gets back, depending on how early they cancel. */
export function describeCancellation(tiers: Quote["cancellation"]): string {
  const refunds = tiers
    .filter(({ refundPercent }) => refundPercent > 0)
    .sort((a, b) => b.hoursBefore - a.hoursBefore)
    .map(({ hoursBefore, refundPercent }) =>
      hoursBefore === 0
        ? terms.untilStart({ percent: refundPercent })
        : terms.tier({ percent: refundPercent, hours: hoursBefore }),
    );
  return refunds.length === 0 ? terms.noRefund : refunds.join("; ");
}

export const ProviderLink = ({
  provider,
}: {
  provider: Pick<Quote, "providerId" | "providerName">;
}): VNode =>
  provider.providerName ? (
    <a href={`/app/providers/${provider.providerId}`}>{provider.providerName}</a>
  ) : (
    <span>{terms.gone}</span>
  );

export const ReviewText = (props: {
  review: Review;
  author?: string;
  children?: ComponentChildren;
}): VNode => (
  <div>
    <div class="d-flex align-items-center gap-2">
      <Stars stars={props.review.stars} />
      <span class="small text-body-secondary">
        {joinWithDots(props.author, formatDay(props.review.createdAt))}
      </span>
    </div>
    {props.review.text && <div class="prose">{props.review.text}</div>}
    {props.children}
  </div>
);
