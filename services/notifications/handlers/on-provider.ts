import type { HandlersOf } from "#backbone";
import { managersIn, managersOf } from "../directory/directory.ts";
import { forgetProvider } from "../directory/forget.ts";
import { notify } from "../planning/notify.ts";
import { findPerson } from "../repository.ts";

const about = (providerId: string) => ({ type: "provider", id: providerId }) as const;

export const onProvider = {
  /** Notifies managers about applications, and providers about decisions. */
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
    const subject = about(providerId);
    if (status === "closed") await forgetProvider(tx, providerId, buildingIds);
    if (status === "pending_review") {
      const managersAt = await managersIn(tx, buildingIds);
      await notify(tx, event, {
        to: buildingIds.flatMap((id) => managersAt(id)),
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
      subject: about(providerId),
    });
  },
  /** AI moderation has hidden the listing: managers decide, and the provider can change the text. */
  "listing.status_changed": async (event, tx) => {
    const { providerId, userId, title, buildingIds, to } = event.payload;
    const subject = about(providerId);
    await notify(tx, event, {
      to: [userId],
      template: "listing_status_changed",
      variables: { title, to },
      subject,
    });
    if (to !== "hidden") return;
    const managersAt = await managersIn(tx, buildingIds);
    await notify(tx, event, {
      to: buildingIds.flatMap((id) => managersAt(id)),
      except: userId,
      template: "listing_to_review",
      variables: { title },
      ...(userId !== null && { namedId: userId }),
      subject,
    });
  },
  /** As for a listing: notifies the author and the managers. */
  "review.status_changed": async (event, tx) => {
    const { providerId, buildingId, authorId, title, to } = event.payload;
    const subject = about(providerId);
    await notify(tx, event, {
      to: [authorId],
      template: "review_status_changed",
      variables: { title, to },
      subject,
    });
    if (to !== "hidden") return;
    await notify(tx, event, {
      to: await managersOf(tx, buildingId),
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
      subject: about(providerId),
    });
  },
} satisfies HandlersOf<"notifications">;
