import { checkVersion } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { knownSettings } from "../load-settings.ts";
import { scheduleReminders } from "../reminder-timer.ts";
import { checkManages, findSettings, invoices, settingsOf } from "../repository.ts";
import { changeSettings, viewSettings } from "../settings.ts";

export const getBillingSettings = implement(
  "billing.getBillingSettings",
  async ({ params: { id }, actor, store: { db }, call, now }) => {
    checkManages(actor, id);
    return viewSettings(await knownSettings({ db, call, now }, id));
  },
);

export const updateBillingSettings = implement(
  "billing.updateBillingSettings",
  async ({ params: { id, ...changes }, actor, ifMatch, store, call, now }) => {
    checkManages(actor, id);
    await knownSettings({ db: store.db, call, now }, id);
    return store.inTransaction(async (tx) => {
      const settings = await findSettings(tx, id);
      checkVersion(settings, ifMatch);
      const charged = await invoices(tx).findOne({
        buildingId: id,
        status: { $ne: "draft" },
      });
      const { _id: _, ...after } = changeSettings(
        settings,
        changes,
        charged !== null,
        now,
      );
      await settingsOf(tx).updateOne({ _id: id }, { $set: after });
      if (changes.reminderDays) await scheduleReminders(tx, id);
      return viewSettings({ _id: id, ...after });
    });
  },
);
