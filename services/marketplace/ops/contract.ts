/** Declares the action that gives operators statistics about the marketplace. */
import Type from "typebox";
import { action } from "#shared/contract";
import { nullable } from "#shared/fields";
import { JobStatusSchema } from "../jobs/schemas.ts";
import { QuoteStatusSchema } from "../quotes/schemas.ts";

export const opsActions = {
  marketplaceState: action({
    summary:
      "Summarise the marketplace: quotes and jobs by status, time to the first offer, and stuck jobs",
    access: "observer",
    params: {},
    result: Type.Object({
      quotes: Type.Array(
        Type.Object({ status: QuoteStatusSchema, count: Type.Integer() }),
      ),
      jobs: Type.Array(Type.Object({ status: JobStatusSchema, count: Type.Integer() })),
      stuckJobs: Type.Integer({
        description: "Jobs whose next automatic step is overdue; see GET /ops/sagas.",
      }),
      firstOfferSeconds: nullable(
        Type.Integer({
          description:
            "Median time from a request to its first offer in the last 30 days, or null if no request got an offer.",
        }),
      ),
    }),
    rest: { method: "GET", path: "/ops/marketplace/state" },
  }),
};
