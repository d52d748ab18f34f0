import { checkVersion, NotFoundError } from "#backbone/basics";
import { isManagerOf, isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { checkSettings } from "../check.ts";
import { recalculation } from "../recalculate.ts";
import {
  type ServiceDoc,
  serviceOf,
  services,
  specialDays,
  usualService,
} from "../service.ts";

async function viewService({ _id: buildingId, ...settings }: ServiceDoc, now: Date) {
  const days = await specialDays(settings, now);
  const closedDays = days
    .filter(({ hours }) => hours.length === 0)
    .map(({ date, name }) => ({ date, name }));
  return { buildingId, ...settings, closedDays };
}

export const getService = implement(
  "tickets.getService",
  async ({ params: { id }, actor, store, now }) => {
    if (!isStaffOf(actor, id)) throw new NotFoundError("The building");
    return viewService(await serviceOf(store.db, id), now);
  },
);

export const updateService = implement("tickets.updateService", async (context) => {
  const { params, actor, call, ifMatch, store, now } = context;
  const { id, ...changes } = params;
  if (!isManagerOf(actor, id)) throw new NotFoundError("The building");
  await checkSettings(changes);
  // Administrators manage every building, so its existence must be checked.
  await call("residency.hoursOf", { buildingId: id });
  const saved = await store.inTransaction(async (tx) => {
    const before = (await services(tx).findOne({ _id: id })) ?? usualService(id);
    checkVersion(before, ifMatch);
    const next = { ...before, ...changes, version: before.version + 1 };
    const { _id, ...fields } = next;
    await services(tx).updateOne({ _id }, { $set: fields }, { upsert: true });
    await tx.reschedule(recalculation(id));
    return next;
  });
  return viewService(saved, now);
});
