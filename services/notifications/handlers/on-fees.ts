/**
 * Notifies managers when house fees were charged automatically or could not be charged, and when invoices need
 * correcting.
 */
import type { HandlersOf } from "#backbone";
import { findManagers } from "../directory/directory.ts";
import { notify } from "../planning/notify.ts";

export const onFees = {
  "charge_plan.charged": async (event, tx) => {
    const {
      buildingId,
      name,
      period,
      invoices,
      total,
      currency,
      isIssued,
      open: unitsWithoutPayer,
    } = event.payload;
    // If no invoice was created and no unit lacks a payer, the managers have nothing to do and are not notified.
    if (invoices === 0 && unitsWithoutPayer === 0) return;
    await notify(tx, event, {
      to: await findManagers(tx, buildingId),
      template: "fees_charged",
      variables: {
        plan: name,
        period,
        invoices,
        isIssued,
        open: unitsWithoutPayer,
        total: { amount: total, currency },
      },
      subject: { type: "building", id: buildingId },
    });
  },
  "charge_plan.blocked": async (event, tx) => {
    const { buildingId, name, period, code } = event.payload;
    await notify(tx, event, {
      to: await findManagers(tx, buildingId),
      template: "fees_blocked",
      variables: { plan: name, period, code },
      subject: { type: "building", id: buildingId },
    });
  },
  "charge_run.outdated": async (event, tx) => {
    const { buildingId, invoices } = event.payload;
    await notify(tx, event, {
      to: await findManagers(tx, buildingId),
      template: "fees_outdated",
      variables: { invoices },
      subject: { type: "building", id: buildingId },
    });
  },
} satisfies HandlersOf<"notifications">;
