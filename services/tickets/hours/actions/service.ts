import { checkVersion, NotFoundError } from "#backbone/basics";
import { isManagerOf, isStaffOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { checkSettings } from "../check.ts";
import { buildRecalculationJob } from "../recalculate.ts";
import {
  buildDefaultSettings,
  listSpecialDays,
  loadServiceSettings,
  type ServiceSettingsDoc,
  serviceSettings,
} from "../service.ts";

async function viewService(
  { _id: buildingId, ...settings }: ServiceSettingsDoc,
  now: Date,
) {
  const days = await listSpecialDays(settings, now);
  const closedDays = days
    .filter(({ hours }) => hours.length === 0)
    .map(({ date, name }) => ({ date, name }));
  return { buildingId, ...settings, closedDays };
}

export const getService = implement(
  "tickets.getService",
  async ({ params: { id }, actor, store, now }) => {
    if (!isStaffOf(actor, id)) throw new NotFoundError("The building");
    return viewService(await loadServiceSettings(store.db, id), now);
  },
);

export const updateService = implement("tickets.updateService", async (context) => {
  const { params, actor, call, ifMatch, store, now } = context;
  const { id, ...changes } = params;
  if (!isManagerOf(actor, id)) throw new NotFoundError("The building");
  await checkSettings(changes);
  // This call fails if the building does not exist. The permission check can't tell, because administrators manage
  // every building.
  await call("residency.hoursOf", { buildingId: id });
  const savedSettings = await store.inTransaction(async (tx) => {
    const before =
      (await serviceSettings(tx).findOne({ _id: id })) ?? buildDefaultSettings(id);
    checkVersion(before, ifMatch);
    const updatedSettings = { ...before, ...changes, version: before.version + 1 };
    const { _id, ...fields } = updatedSettings;
    await serviceSettings(tx).updateOne({ _id }, { $set: fields }, { upsert: true });
    await tx.reschedule(buildRecalculationJob(id));
    return updatedSettings;
  });
  return viewService(savedSettings, now);
});
