import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import type { JobDoc } from "../jobs/model.ts";
import type { ProviderDoc } from "../providers/provider.ts";
import type { QuoteDoc } from "../quotes/model.ts";
import { JOBS, PROVIDERS, QUOTES } from "../repository.ts";

export const receipt = implement(
  "marketplace.receipt",
  async ({ params: { id }, store: { db } }) => {
    const quote = await db.collection<QuoteDoc>(QUOTES).findOne({ _id: id });
    const job = await db
      .collection<JobDoc>(JOBS)
      .findOne({ _id: quote?.jobId ?? "", quoteId: id });
    const offer = quote?.offers.find(({ version }) => version === job?.offerVersion);
    if (!job || !offer) throw new NotFoundError("The job");
    const { providerId, providerUserId: userId, providerName, from, to, ticketId } = job;
    const provider = await db
      .collection<ProviderDoc>(PROVIDERS)
      .findOne({ _id: providerId });
    const { address = "", country = null, taxId = null } = provider?.business ?? {};
    return {
      from: from.toISOString(),
      to: to.toISOString(),
      lines: offer.lines,
      seller: {
        providerId,
        userId,
        name: provider?.name || providerName,
        address,
        country,
        taxId,
      },
      isCancelled: job.status === "cancelled",
      isForHouse: ticketId !== null,
    };
  },
);
