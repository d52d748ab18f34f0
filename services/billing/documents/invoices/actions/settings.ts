import { checkVersion } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { toIbanEndings } from "../../basics/iban.ts";
import { loadOrCreateSettings } from "../load-settings.ts";
import { scheduleReminders } from "../reminder-timer.ts";
import { checkManages, findSettings, invoices, updateSettings } from "../repository.ts";
import { changeSettings, viewSettings } from "../settings.ts";

export const getBillingSettings = implement(
  "billing.getBillingSettings",
  async ({ params: { id }, actor, store: { db }, call, now }) => {
    checkManages(actor, id);
    return viewSettings(await loadOrCreateSettings({ db, call, now }, id));
  },
);

export const updateBillingSettings = implement(
  "billing.updateBillingSettings",
  async ({ params: { id, ...changes }, actor, ifMatch, store, call, now }) => {
    checkManages(actor, id);
    await loadOrCreateSettings({ db: store.db, call, now }, id);
    return store.inTransaction(async (tx) => {
      const settings = await findSettings(tx, id);
      checkVersion(settings, ifMatch);
      const issuedInvoice = await invoices(tx).findOne({
        buildingId: id,
        // A discarded draft is void too, but has never got a number.
        $nor: [{ status: "draft" }, { status: "void", number: null }],
      });
      const { _id: _, ...updatedSettings } = changeSettings(
        settings,
        changes,
        issuedInvoice !== null,
        now,
      );
      await updateSettings(tx, id, { $set: updatedSettings });
      if (updatedSettings.iban !== settings.iban)
        tx.publish(
          "bank_account.changed",
          {
            buildingId: id,
            building: settings.house.name,
            ...toIbanEndings(settings.iban, updatedSettings.iban),
          },
          { aggregateId: id },
        );
      if (changes.reminderDays) await scheduleReminders(tx, id);
      return viewSettings({ _id: id, ...updatedSettings });
    });
  },
);
