import type { HandlersOf } from "#backbone";
import { blankAnswersWith } from "#backbone/support";
import { REASONS } from "#shared/reasons";
import { history } from "../history.ts";
import { cancelOpenOrders, disputeStartedJobs, PRIVATE_ORDERS } from "../leaving.ts";
import { deletePhotos } from "../listings/photos.ts";
import { saveProvider } from "../providers/events.ts";
import { closeProvider } from "../providers/model.ts";
import {
  documentFiles,
  documents,
  jobs,
  providers,
  quotes,
  reviews,
} from "../repository.ts";
import { SYSTEM_ACTOR_ID } from "../system.ts";

export const onUserDeleted = {
  /**
   * Cancels the deleted user's open quotes and their jobs that have not begun, except the orders that they placed for a
   * building. Then erases the user's personal data. Quotes, jobs and reviews are kept without a link to the user.
   */
  "user.deleted": async ({ payload: { userId } }, tx) => {
    await cancelOpenOrders(
      tx,
      "customer",
      { customerId: userId, ...PRIVATE_ORDERS },
      REASONS.accountDeleted,
    );
    await cancelOpenOrders(
      tx,
      "provider",
      { providerUserId: userId },
      REASONS.accountDeleted,
    );
    await disputeStartedJobs(tx, { providerUserId: userId }, REASONS.accountDeleted);
    // Erases the texts of the user's private orders. Their amounts and hours are kept.
    const blankCustomerTexts = {
      description: "",
      reason: null,
      "counters.$[].message": null,
    };
    const privateOrders = { customerId: userId, ...PRIVATE_ORDERS };
    await quotes(tx).updateMany(privateOrders, { $set: blankCustomerTexts });
    await jobs(tx).updateMany(privateOrders, { $set: { reason: null, complaint: null } });
    // Unlinks the user from all orders. An order that the user placed for a building keeps its texts, because it
    // belongs to the building.
    const unlinkCustomer = { $set: { customerId: null, unitId: null } };
    await quotes(tx).updateMany({ customerId: userId }, unlinkCustomer);
    await jobs(tx).updateMany({ customerId: userId }, unlinkCustomer);
    await history(tx).updateMany({ actorId: userId }, { $set: { actorId: null } });
    const blankProviderFields = {
      providerUserId: null,
      providerName: "",
      reason: null,
      "offers.$[].message": null,
    };
    await quotes(tx).updateMany(
      { providerUserId: userId },
      { $set: blankProviderFields },
    );
    await jobs(tx).updateMany(
      {
        providerUserId: userId,
        isProviderReason: true,
        status: { $in: ["in_progress", "delivered", "cancelled"] },
        reason: { $nin: Object.values(REASONS) },
      },
      { $set: { reason: null } },
    );
    await jobs(tx).updateMany(
      { providerUserId: userId },
      { $set: { providerUserId: null, providerName: "", answer: null } },
    );
    await reviews(tx).updateMany({ authorId: userId }, { $set: { authorId: null } });
    const provider = await providers(tx).findOne({ userId });
    if (!provider) return;
    await saveProvider(tx, provider, closeProvider(provider, tx.now), SYSTEM_ACTOR_ID);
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
