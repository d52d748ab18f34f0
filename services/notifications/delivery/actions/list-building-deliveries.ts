import type { Filter } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import type { NotificationDoc } from "../../model.ts";
import { notifications } from "../../repository.ts";
import type { Template } from "../../templates/templates.ts";

const view = ({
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

/** Excludes private conversations. */
const OF_THE_HOUSE: readonly Template[] = [
  "emergency",
  "announcement",
  "document_published",
];

/** Shows whether the building's notices have reached their recipients, without content and addresses. */
export const listBuildingDeliveries = implement(
  "notifications.listBuildingDeliveries",
  async ({ params, actor, store }) => {
    const { id: buildingId, postId, status, ...paging } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    const filter: Filter<NotificationDoc> = {
      template: { $in: [...OF_THE_HOUSE] },
      // The comparison is needed to use the partial index.
      $and: [{ buildingId }, { buildingId: { $gt: "" } }],
      ...(postId !== undefined && { "subject.type": "post", "subject.id": postId }),
      ...(status !== undefined && { status }),
    };
    return findPage(notifications(store.db), filter, paging, view);
  },
);
