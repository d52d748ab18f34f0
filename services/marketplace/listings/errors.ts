import { at, conflict, invalid } from "#backbone/basics";
import { legalText, type StateOf } from "#shared/states";
import { listingStates } from "../states.ts";

type ListingStatus = StateOf<typeof listingStates>;

export const IllegalListingStepError = conflict(
  "LISTING_STEP_ILLEGAL",
  (from: ListingStatus, to: ListingStatus, allowedStatuses: readonly ListingStatus[]) =>
    from === "closed"
      ? "A closed listing can't be changed. Create a new one."
      : `A listing that is ${from} can't become ${to}; ${legalText(listingStates, from, allowedStatuses)}.`,
  (_from, _to, allowedStatuses) => ({ legal: allowedStatuses }),
);
export const ListingNotOpenError = conflict(
  "LISTING_NOT_OPEN",
  (state: string) =>
    `This service can't be requested at the moment, because the listing is ${state}.`,
);
export const TooManyListingsError = conflict(
  "LISTINGS_TOO_MANY",
  (limit: number) =>
    `A provider can have at most ${limit} open listings. Close one first.`,
);
export const TooManyPhotosError = conflict(
  "PHOTOS_TOO_MANY",
  (limit: number | { bytes: number }) =>
    typeof limit === "number"
      ? `A listing can have at most ${limit} photos. Delete one first.`
      : `Until a provider is verified, their photos can take at most ${limit.bytes / 2 ** 20} MiB. Delete one first.`,
);
export const BuildingCurrencyError = invalid(
  "CURRENCY_OF_ANOTHER_BUILDING",
  (currency: string) => `Prices in this building must be in ${currency}.`,
  (currency) => at("/currency", `must be ${currency}`),
);
