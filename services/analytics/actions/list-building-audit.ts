import { isId, NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import type { AuditDoc } from "../audit.ts";
import { audit } from "../repository.ts";

export const listBuildingAudit = implement(
  "analytics.listBuildingAudit",
  async ({ params, actor, call, store }) => {
    const { id: buildingId, action, ...paging } = params;
    if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
    const filter = { buildingId, ...(action !== undefined && { eventType: action }) };
    const page = await findPage(audit(store.db), filter, paging, (doc: AuditDoc) => doc);
    const userIds = [
      ...new Set(page.items.flatMap(({ actorId }) => (isId(actorId) ? [actorId] : []))),
    ];
    const { people } =
      userIds.length === 0 ? { people: [] } : await call("iam.people", { userIds });
    const names = new Map(people.map(({ userId, displayName }) => [userId, displayName]));
    const items = page.items.map(({ _id, eventType, at, actorId, detail }) => ({
      id: _id,
      action: eventType,
      at: at.toISOString(),
      actorId,
      // The name is null if the actor's account has been deleted, or if the system made the change.
      actorName: names.get(actorId ?? "") ?? null,
      detail,
    }));
    return { items, nextCursor: page.nextCursor };
  },
);
