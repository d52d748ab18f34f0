import type { HandlersOf } from "#backbone";
import { blankAnswersWith } from "#backbone/support";
import { REASONS } from "#shared/reasons";
import { history } from "../history.ts";
import { endAffairs, handOver, PRIVATE } from "../leaving.ts";
import { deletePhotos } from "../listings/photos.ts";
import { saveProvider } from "../providers/events.ts";
import { close } from "../providers/model.ts";
import {
  documentFiles,
  documents,
  jobs,
  providers,
  quotes,
  reviews,
} from "../repository.ts";
import { SYSTEM } from "../system.ts";

export const onUserDeleted = {
  /** Ends everything that has not begun, and keeps the rest without the person. */
  "user.deleted": async ({ payload: { userId } }, tx) => {
    await endAffairs(
      tx,
      "customer",
      { customerId: userId, ...PRIVATE },
      REASONS.accountDeleted,
    );
    await endAffairs(tx, "provider", { providerUserId: userId }, REASONS.accountDeleted);
    await handOver(tx, { providerUserId: userId }, REASONS.accountDeleted);
    // Erases the person's texts. Amounts and hours remain.
    const asked = { description: "", reason: null, "counters.$[].message": null };
    const own = { customerId: userId, ...PRIVATE };
    await quotes(tx).updateMany(own, { $set: asked });
    await jobs(tx).updateMany(own, { $set: { reason: null } });
    // A building's orders keep their texts.
    const nobody = { $set: { customerId: null, unitId: null } };
    await quotes(tx).updateMany({ customerId: userId }, nobody);
    await jobs(tx).updateMany({ customerId: userId }, nobody);
    await history(tx).updateMany({ actorId: userId }, { $set: { actorId: null } });
    const offered = {
      providerUserId: null,
      providerName: "",
      reason: null,
      "offers.$[].message": null,
    };
    await quotes(tx).updateMany({ providerUserId: userId }, { $set: offered });
    await jobs(tx).updateMany(
      { providerUserId: userId },
      { $set: { providerUserId: null, providerName: "" } },
    );
    await reviews(tx).updateMany({ authorId: userId }, { $set: { authorId: null } });
    const provider = await providers(tx).findOne({ userId });
    if (!provider) return;
    await saveProvider(tx, provider, close(provider, tx.now), SYSTEM);
    await blankAnswersWith(tx, userId, [provider._id]);
    await deletePhotos(tx, { providerId: provider._id });
    for (const { _id } of await documents(tx)
      .find({ providerId: provider._id })
      .toArray()) {
      await documents(tx).deleteOne({ _id });
      await documentFiles.drop(tx, _id);
    }
  },
} satisfies HandlersOf<"marketplace">;
