/** Notifications about the security of accounts. */
import type { HandlersOf } from "#backbone";
import { buildNewAddressJob } from "../letters/email-change.ts";
import { notify } from "../planning/notify.ts";
import { findPerson } from "../repository.ts";

export const onAccount = {
  /**
   * Sends e-mails about a requested change of address to the old address, and also to the new address if no other
   * account uses it (`isFree`). The new address and the confirmation links are fetched from the iam service only when
   * the e-mails are sent.
   */
  "email_change.created": async (event, tx) => {
    const { userId, changeId, isFree } = event.payload;
    const {
      displayName = "",
      locale = "en",
      timeZone = "UTC",
    } = (await findPerson(tx, userId)) ?? {};
    const placeholders = { email: "", link: "", expiresAt: "", timeZone };
    const subject = { type: "email_change", id: changeId } as const;
    await notify(tx, event, {
      to: [userId],
      template: "email_change_old",
      variables: { displayName, ...placeholders },
      subject,
    });
    if (isFree)
      await tx.schedule(
        buildNewAddressJob({ userId, changeId, displayName, locale, timeZone }),
      );
  },
  "user.second_factor_changed": async (event, tx) => {
    const { userId, change } = event.payload;
    await notify(tx, event, {
      to: [userId],
      template: "second_factor_changed",
      variables: { change },
    });
  },
  /** Notifies the webhook's owner, who might otherwise not notice that their application receives no more events. */
  "webhook_endpoint.disabled": async (event, tx) => {
    const { endpointId, ownerId, reason, host = "" } = event.payload;
    const subject = { type: "webhook_endpoint", id: endpointId } as const;
    await notify(tx, event, {
      to: [ownerId],
      template: "webhook_disabled",
      variables: { host, reason },
      subject,
    });
  },
} satisfies HandlersOf<"notifications">;
