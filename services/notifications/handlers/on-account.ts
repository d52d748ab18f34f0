/** Notifications about the security of accounts. */
import type { HandlersOf, Tx } from "#backbone";
import { findManagers } from "../directory/directory.ts";
import { buildNewAddressJob } from "../letters/email-change.ts";
import { type CausingEvent, notify } from "../planning/notify.ts";
import { findPerson, loadNameLookup, pushSubscriptions } from "../repository.ts";
import type { TemplateVariables } from "../templates/templates.ts";

/** Sends the e-mail "Security notice about your login". Its link is added when it is sent. */
const announce = (
  tx: Tx<"notifications">,
  event: CausingEvent,
  userId: string,
  details: Pick<TemplateVariables["account_changed"], "change" | "formerEmail"> & {
    isPushOff?: boolean;
  },
): Promise<void> =>
  notify(tx, event, {
    to: [userId],
    template: "account_changed",
    variables: { isPushOff: false, link: "", ...details },
  });

/**
 * Deletes the user's push subscriptions, and returns whether there were any. Those that were registered after `endedAt`
 * stay, because the user may have logged in again before this service has received the event.
 */
async function endPush(
  tx: Tx<"notifications">,
  userId: string,
  endedAt: Date,
): Promise<boolean> {
  const { deletedCount } = await pushSubscriptions(tx).deleteMany({
    userId,
    registeredAt: { $lte: endedAt },
  });
  return deletedCount > 0;
}

export const onAccount = {
  /**
   * Sends e-mails about a requested change of address to the old address, and also to the new address if no other
   * account uses it (`isFree`). The new address and the confirmation links are fetched from the iam service only when
   * the e-mails are sent.
   */
  "email_change.created": async (event, tx) => {
    const { userId, changeId, isFree, isOldUnverified } = event.payload;
    const {
      displayName = "",
      locale = "en",
      timeZone = "UTC",
    } = (await findPerson(tx, userId)) ?? {};
    const placeholders = { email: "", link: "", expiresAt: "", timeZone };
    const subject = { type: "email_change", id: changeId } as const;
    await notify(tx, event, {
      to: isOldUnverified ? [] : [userId],
      template: "email_change_old",
      variables: { displayName, ...placeholders },
      subject,
    });
    if (isFree)
      await tx.schedule(buildNewAddressJob({ userId, changeId, locale, timeZone }));
  },
  "user.second_factor_changed": async (event, tx) => {
    const { userId, change, hasSecurityEvent = false } = event.payload;
    await notify(tx, event, {
      to: [userId],
      template: "second_factor_changed",
      variables: { change },
      coveredBy: hasSecurityEvent && "account_changed",
    });
  },
  "user.security_changed": async (event, tx) => {
    const { userId, change, endsPush = false, sessionId, formerEmail } = event.payload;
    if (sessionId)
      return void (await pushSubscriptions(tx).deleteMany({ userId, sessionId }));
    const isPushOff = endsPush && (await endPush(tx, userId, new Date(event.timestamp)));
    // Logging out changes nothing that lasts, so it needs an e-mail only if it has turned push off.
    if (change === "logged_out" && !isPushOff) return;
    await announce(tx, event, userId, {
      change,
      isPushOff,
      ...(formerEmail && { formerEmail }),
    });
  },
  "api_key.created": (event, tx) =>
    announce(tx, event, event.payload.ownerId, { change: "key_created" }),
  "webhook_endpoint.url_set": (event, tx) =>
    announce(tx, event, event.payload.ownerId, { change: "webhook_set" }),
  "payout_account.changed": async (event, tx) => {
    const { userId, before, after } = event.payload;
    await notify(tx, event, {
      to: [userId],
      template: "iban_changed",
      variables: { building: null, before, after },
    });
  },
  /** Tells the managers who has made the change. That person gets other advice, because their login may be stolen. */
  "bank_account.changed": async (event, tx) => {
    const { buildingId, building, before, after } = event.payload;
    const { actorId = "" } = event.meta;
    const managerIds = await findManagers(tx, buildingId);
    const name = (await loadNameLookup(tx, [actorId]))(actorId);
    await notify(
      tx,
      event,
      {
        to: managerIds,
        except: actorId,
        template: "iban_changed",
        variables: { building, before, after, name },
        ...(name && { namedId: actorId }),
      },
      {
        to: managerIds.filter((id) => id === actorId),
        template: "iban_changed",
        variables: { building, before, after, isByReader: true },
      },
    );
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
