/**
 * Moderates the marketplace's listings and reviews, once for each version of their text. They are not triaged or
 * summarised.
 */
import type { HandlersOf, Tools, Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import type { TextToAnalyse } from "../model.ts";
import { isAlreadyAnalysed } from "../repository.ts";
import { analyseAll } from "./on-content.ts";

type Listing = Pick<
  PayloadOf<"service.listing_updated">,
  "listingId" | "revision" | "buildingIds" | "userId" | "title" | "description"
>;

async function analyseOnce(
  tx: Tx<"ai">,
  data: TextToAnalyse,
  tools: Tools<"ai">,
): Promise<void> {
  if (!(await isAlreadyAnalysed(tx, data))) await analyseAll([{ tx, data }], tools);
}

/**
 * Moderates the text of a listing. A listing that is offered in no building or has no title is skipped, because nobody
 * can see it.
 */
async function moderateListing(
  tx: Tx<"ai">,
  listing: Listing,
  tools: Tools<"ai">,
): Promise<void> {
  const {
    listingId: id,
    revision,
    buildingIds,
    userId: authorId,
    title,
    description: text,
  } = listing;
  const [buildingId] = buildingIds;
  if (buildingId === undefined || title === "") return;
  await analyseOnce(
    tx,
    { subject: { type: "listing", id }, revision, buildingId, authorId, title, text },
    tools,
  );
}

export const onMarket = {
  "service.listing_created": ({ payload }, tx, tools) =>
    moderateListing(tx, payload, tools),
  "service.listing_updated": ({ payload }, tx, tools) =>
    moderateListing(tx, payload, tools),
  "review.created": async ({ payload }, tx, tools) => {
    const { reviewId: id, buildingId, authorId, body: text } = payload;
    if (text === "") return;
    await analyseOnce(
      tx,
      {
        subject: { type: "review", id },
        revision: 1,
        buildingId,
        authorId,
        title: "",
        text,
      },
      tools,
    );
  },
} satisfies HandlersOf<"ai">;
