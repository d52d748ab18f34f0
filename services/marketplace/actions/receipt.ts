import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { jobs, providers, quotes } from "../repository.ts";

export const receipt = implement(
  "marketplace.receipt",
  async ({ params: { id }, store: { db } }) => {
    const quote = await quotes(db).findOne({ _id: id });
    const job = await jobs(db).findOne({ _id: quote?.jobId ?? "", quoteId: id });
    const offer = quote?.offers.find(({ version }) => version === job?.offerVersion);
    if (!job || !offer) throw new NotFoundError("The job");
    const { providerId, providerUserId: userId, providerName, from, to, ticketId } = job;
    const provider = await providers(db).findOne({ _id: providerId });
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
