import { checkVersion } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { knownSettings } from "../load-settings.ts";
import type { InvoiceDoc } from "../model.ts";
import { scheduleReminders } from "../reminder-timer.ts";
import { checkManages, findSettings, INVOICES, SETTINGS } from "../repository.ts";
import { changeSettings, type SettingsDoc, viewSettings } from "../settings.ts";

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
      const charged = await tx
        .collection<InvoiceDoc>(INVOICES)
        .findOne({ buildingId: id, status: { $ne: "draft" } });
      const { _id: _, ...after } = changeSettings(
        settings,
        changes,
        charged !== null,
        now,
      );
      await tx.collection<SettingsDoc>(SETTINGS).updateOne({ _id: id }, { $set: after });
      if (changes.reminderDays) await scheduleReminders(tx, id);
      return viewSettings({ _id: id, ...after });
    });
  },
);
