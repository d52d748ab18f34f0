import { at, conflict, forbidden, invalid } from "#backbone/basics";
import { legalText, type StateOf } from "#shared/states";
import { quoteStates } from "../states.ts";
import type { Side } from "./schemas.ts";

type QuoteStatus = StateOf<typeof quoteStates>;

export const IllegalQuoteStepError = conflict(
  "QUOTE_STEP_ILLEGAL",
  (from: QuoteStatus, to: QuoteStatus, allowedStatuses: readonly QuoteStatus[]) =>
    `A quote that is ${from} can't become ${to}; ${legalText(quoteStates, from, allowedStatuses)}.`,
  (_from, _to, allowedStatuses) => ({ legal: allowedStatuses }),
);
export const OtherSideError = forbidden(
  "QUOTE_OTHER_SIDE",
  (side: Side) => `Only the ${side} of this quote can do this.`,
);
export const OfferStaleError = conflict(
  "OFFER_STALE",
  (requestedVersion: number, currentVersion: number) =>
    `Version ${requestedVersion} is not the current offer, which is version ${currentVersion}. Read it before you accept.`,
  (_requestedVersion, currentVersion) => ({ current: currentVersion }),
);
export const OfferExpiredError = conflict(
  "OFFER_EXPIRED",
  (expiredAt: string) =>
    `The offer expired at ${expiredAt}. Ask the provider for a new one.`,
);
export const OwnListingError = conflict(
  "LISTING_OWN",
  "You can't request a quote for your own listing.",
);
export const TooManyRivalsError = conflict(
  "RIVALS_TOO_MANY",
  (limit: number) => `A request can go to at most ${limit} providers.`,
);
export const AskedTwiceError = conflict(
  "PROVIDER_ASKED_TWICE",
  "This provider has already received the request.",
);
export const RequestDecidedError = conflict(
  "REQUEST_DECIDED",
  "Another quote for this request was already accepted. Start a new request.",
);
export const TicketStaffOnlyError = forbidden(
  "TICKET_STAFF_ONLY",
  "Only staff of the building can give tickets to providers.",
);
export const HoursOutsideOfferError = invalid(
  "HOURS_OUTSIDE_OFFER",
  (from: string, to: string) =>
    `The offer is for work between ${from} and ${to}. Choose a start that lets it end in time.`,
  at("/from", "is outside the hours of the offer"),
);
export const OfferHoursError = invalid(
  "OFFER_HOURS",
  (field: string, message: string) =>
    `These hours are not possible: ${field} ${message}.`,
  (field, message) => at(`/${field}`, message),
);
export const OfferCurrencyError = invalid(
  "OFFER_CURRENCY",
  (currency: string) => `Offers in this building must be in ${currency}.`,
  (currency) => at("/currency", `must be ${currency}`),
);
export const OfferTooHighError = invalid(
  "OFFER_TOO_HIGH",
  (limit: number) => `The total of the lines exceeds ${limit} minor units.`,
  (limit) => at("/lines", `must add up to at most ${limit}`),
);
export const OfferFieldsError = invalid(
  "OFFER_FIELDS",
  (field: string, message: string) => `The offer is invalid: ${field} ${message}.`,
  (field, message) => at(`/${field}`, message),
);
