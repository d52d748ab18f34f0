import type { HandlersOf } from "#backbone";
import { findManagers, loadManagerLookup } from "../directory/directory.ts";
import { forgetProvider } from "../directory/forget.ts";
import { notify } from "../planning/notify.ts";
import { findPerson } from "../repository.ts";

const toSubject = (providerId: string) => ({ type: "provider", id: providerId }) as const;

export const onProvider = {
  /** Notifies the managers when a provider applies for review, and the provider of any other change of status. */
  "provider.status_changed": async (event, tx) => {
    const {
      providerId,
      userId,
      name,
      buildingIds,
      to: status,
      reason,
      actorId,
    } = event.payload;
    const subject = toSubject(providerId);
    if (status === "closed") await forgetProvider(tx, providerId, buildingIds);
    if (status === "pending_review") {
      const getManagers = await loadManagerLookup(tx, buildingIds);
      await notify(tx, event, {
        to: buildingIds.flatMap((id) => getManagers(id)),
        except: userId,
        template: "provider_to_review",
        variables: { name },
        ...(userId !== null && { namedId: userId }),
        subject,
      });
    } else
      await notify(tx, event, {
        to: [userId],
        except: actorId,
        template: "provider_status_changed",
        variables: { status, reason },
        subject,
      });
  },
  "admission.status_changed": async (event, tx) => {
    const { providerId, userId, to, reason } = event.payload;
    await notify(tx, event, {
      to: [userId],
      template: "provider_status_changed",
      variables: { status: `${to}_in_part`, reason },
      subject: toSubject(providerId),
    });
  },
  /**
   * Notifies the provider of the listing's new status, so that they can change its text. If the AI moderation has
   * hidden the listing, the managers are also asked to decide about it.
   */
  "listing.status_changed": async (event, tx) => {
    const { providerId, userId, title, buildingIds, to } = event.payload;
    const subject = toSubject(providerId);
    await notify(tx, event, {
      to: [userId],
      template: "listing_status_changed",
      variables: { title, to },
      subject,
    });
    if (to !== "hidden") return;
    const getManagers = await loadManagerLookup(tx, buildingIds);
    await notify(tx, event, {
      to: buildingIds.flatMap((id) => getManagers(id)),
      except: userId,
      template: "listing_to_review",
      variables: { title },
      ...(userId !== null && { namedId: userId }),
      subject,
    });
  },
  /**
   * Notifies the review's author of its new status. If the review was hidden, the managers are also asked to check it.
   */
  "review.status_changed": async (event, tx) => {
    const { providerId, buildingId, authorId, title, to } = event.payload;
    const subject = toSubject(providerId);
    await notify(tx, event, {
      to: [authorId],
      template: "review_status_changed",
      variables: { title, to },
      subject,
    });
    if (to !== "hidden") return;
    await notify(tx, event, {
      to: await findManagers(tx, buildingId),
      except: authorId,
      template: "review_to_check",
      variables: { title },
      subject,
    });
  },
  "provider_document.expiring": async (event, tx) => {
    const { providerId, userId, name, expiresAt } = event.payload;
    if (userId === null) return;
    const person = await findPerson(tx, userId);
    const variables = { name, expiresAt, timeZone: person?.timeZone ?? "UTC" };
    await notify(tx, event, {
      to: [userId],
      template: "document_expiring",
      variables,
      subject: toSubject(providerId),
    });
  },
} satisfies HandlersOf<"notifications">;
