import type { HandlersOf } from "#backbone";
import { blankAnswersWith } from "#backbone/support";
import type { DocumentDoc } from "../documents/model.ts";
import { HISTORY, type StepDoc } from "../history.ts";
import type { JobDoc } from "../jobs/model.ts";
import { endAffairs, handOver, PRIVATE } from "../leaving.ts";
import { deletePhotos } from "../listings/photos.ts";
import { saveProvider } from "../providers/events.ts";
import { close } from "../providers/model.ts";
import type { ProviderDoc } from "../providers/provider.ts";
import type { QuoteDoc } from "../quotes/model.ts";
import {
  DOCUMENTS,
  documentFiles,
  JOBS,
  PROVIDERS,
  QUOTES,
  REVIEWS,
} from "../repository.ts";
import type { ReviewDoc } from "../reviews/model.ts";
import { SYSTEM } from "../system.ts";

const GONE = "The account was deleted.";

export const onUserDeleted = {
  /** Ends everything that has not begun, and keeps the rest without the person. */
  "user.deleted": async ({ payload: { userId } }, tx) => {
    await endAffairs(tx, "customer", { customerId: userId, ...PRIVATE }, GONE);
    await endAffairs(tx, "provider", { providerUserId: userId }, GONE);
    await handOver(tx, { providerUserId: userId }, GONE);
    const [quotes, jobs] = [tx.collection<QuoteDoc>(QUOTES), tx.collection<JobDoc>(JOBS)];
    // Erases the person's texts. Amounts and hours remain.
    const asked = { description: "", reason: null, "counters.$[].message": null };
    const own = { customerId: userId, ...PRIVATE };
    await quotes.updateMany(own, { $set: asked });
    await jobs.updateMany(own, { $set: { reason: null } });
    // A building's orders keep their texts.
    const nobody = { $set: { customerId: null, unitId: null } };
    await quotes.updateMany({ customerId: userId }, nobody);
    await jobs.updateMany({ customerId: userId }, nobody);
    await tx
      .collection<StepDoc>(HISTORY)
      .updateMany({ actorId: userId }, { $set: { actorId: null } });
    const offered = {
      providerUserId: null,
      providerName: "",
      reason: null,
      "offers.$[].message": null,
    };
    await quotes.updateMany({ providerUserId: userId }, { $set: offered });
    await jobs.updateMany(
      { providerUserId: userId },
      { $set: { providerUserId: null, providerName: "" } },
    );
    await tx
      .collection<ReviewDoc>(REVIEWS)
      .updateMany({ authorId: userId }, { $set: { authorId: null } });
    const provider = await tx.collection<ProviderDoc>(PROVIDERS).findOne({ userId });
    if (!provider) return;
    await saveProvider(tx, provider, close(provider, tx.now), SYSTEM);
    await blankAnswersWith(tx, userId, [provider._id]);
    await deletePhotos(tx, { providerId: provider._id });
    const documents = tx.collection<DocumentDoc>(DOCUMENTS);
    for (const { _id } of await documents.find({ providerId: provider._id }).toArray()) {
      await documents.deleteOne({ _id });
      await documentFiles.drop(tx, _id);
    }
  },
} satisfies HandlersOf<"marketplace">;
