/**
 * The contract of the marketplace service. It combines the actions and events of providers, listings, quotes and jobs.
 */

import Type from "typebox";
import { listHoldingsAction } from "#shared/access/holdings-contract";
import {
  type ActionsOf,
  defineContract,
  type EventsOf,
  workingWhenRetired,
} from "#shared/contract";
import { exportPerson } from "#shared/fields";
import { metrics } from "./contract-metrics.ts";
import { DocumentSchema } from "./documents/schemas.ts";
import { jobActions, jobEvents } from "./jobs/contract.ts";
import { JobSchema } from "./jobs/schemas.ts";
import { listingActions, listingEvents } from "./listings/contract.ts";
import { CatalogueSchema, ListingSchema, PhotoSchema } from "./listings/schemas.ts";
import { opsActions } from "./ops/contract.ts";
import {
  MarketSettingsSchema,
  providerActions,
  providerEvents,
} from "./providers/contract.ts";
import { ProviderSchema } from "./providers/schemas.ts";
import { quoteActions, quoteEvents } from "./quotes/contract.ts";
import { QuoteSchema } from "./quotes/schemas.ts";
import { ReviewSchema } from "./reviews/schemas.ts";
import { jobStates, listingStates, providerStates, quoteStates } from "./states.ts";

export const marketplace = defineContract({
  service: "marketplace",
  summary: "Home services: providers, listings, quotes, jobs and reviews.",
  metrics,
  processing: {
    purpose: "Residents hire somebody, agree on the work, and pay.",
    afterDeletion:
      "Amounts, hours, reviews, the lines of offers, and the titles of quotes and jobs stay without a link to the person, because they are the other side's record of the order. Their complaint or answer in a dispute is erased. Work that the person has ordered for a building continues, and keeps its texts.",
    expires: {
      claims: { what: "reserved hours of providers", period: "1 day after their end" },
    },
  },
  events: { ...providerEvents, ...listingEvents, ...quoteEvents, ...jobEvents },
  whilePaused:
    "Jobs do not learn of their payments and refunds, and the results of moderation are not applied to listings and reviews.",
  consumes: [
    "ai.moderation_result",
    "payment.initiated",
    "payment.succeeded",
    "payment.failed",
    "payment.disputed",
    "refund.issued",
    "resident.unverified",
    "saga.resumed",
    "saga.compensated",
    "user.role_changed",
    "user.deleted",
  ],
  schemas: {
    Provider: ProviderSchema,
    ProviderDocument: DocumentSchema,
    Listing: ListingSchema,
    CatalogueListing: CatalogueSchema,
    ListingPhoto: PhotoSchema,
    Quote: QuoteSchema,
    Job: JobSchema,
    Review: ReviewSchema,
    ProviderPlace: MarketSettingsSchema,
  },
  states: {
    "a provider": providerStates,
    "a listing": listingStates,
    "a quote": quoteStates,
    "a job": jobStates,
  },
  actions: {
    ...providerActions,
    ...workingWhenRetired(listingActions),
    ...quoteActions,
    ...workingWhenRetired(jobActions),
    ...opsActions,
    listHoldings: listHoldingsAction,
    exportPerson: exportPerson({
      provider: Type.Union([ProviderSchema, Type.Null()]),
      listings: Type.Array(ListingSchema),
      quotes: Type.Array(QuoteSchema),
      jobs: Type.Array(JobSchema),
      reviews: Type.Array(ReviewSchema),
      receivedReviews: Type.Array(ReviewSchema),
      documents: Type.Array(
        Type.Object({
          ...DocumentSchema.properties,
          url: Type.String({
            description:
              "A path that returns the file. It needs the person's access token.",
          }),
        }),
      ),
      photos: Type.Array(PhotoSchema),
    }),
  },
});

declare module "#shared/contract" {
  interface EventTypes extends EventsOf<typeof marketplace> {}
  interface ActionTypes extends ActionsOf<typeof marketplace> {}
}
