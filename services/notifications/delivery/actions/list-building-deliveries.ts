import type { Filter } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import type { NotificationDoc } from "../../model.ts";
import { notifications } from "../../repository.ts";
import type { Template } from "../../templates/templates.ts";

const viewDeliveryStatus = ({
  _id,
  template,
  subject,
  userId,
  channel,
  status,
  createdAt,
  settledAt,
}: NotificationDoc) => ({
  id: _id,
  template,
  subject: subject ?? null,
  userId,
  channel,
  status,
  createdAt: createdAt.toISOString(),
  settledAt: settledAt?.toISOString() ?? null,
});

/**
 * The kinds of notifications whose delivery a manager may see. Others, such as those about private conversations, are
 * not listed.
 */
const BUILDING_NOTICE_TEMPLATES: readonly Template[] = [
  "emergency",
  "announcement",
  "document_published",
];

/**
 * Lists whether a building's notices have reached their recipients. The result contains neither the texts nor the
 * addresses.
 */
export const listBuildingDeliveries = implement(
  "notifications.listBuildingDeliveries",
  async ({ params, actor, store }) => {
    const { id: buildingId, postId, status, ...paging } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    const filter: Filter<NotificationDoc> = {
      template: { $in: [...BUILDING_NOTICE_TEMPLATES] },
      // `$gt: ""` looks redundant, but MongoDB uses the partial index only if the query repeats the index's condition.
      $and: [{ buildingId }, { buildingId: { $gt: "" } }],
      ...(postId !== undefined && { "subject.type": "post", "subject.id": postId }),
      ...(status !== undefined && { status }),
    };
    return findPage(notifications(store.db), filter, paging, viewDeliveryStatus);
  },
);
