/** Notifies managers about automatic house fees, and about fees that need correcting. */
import type { HandlersOf } from "#backbone";
import { managersOf } from "../directory/directory.ts";
import { notify } from "../planning/notify.ts";

export const onFees = {
  "charge_plan.charged": async (event, tx) => {
    const { buildingId, name, period, invoices, total, currency, isIssued, open } =
      event.payload;
    // Nothing was owed, so no action is needed.
    if (invoices === 0 && open === 0) return;
    await notify(tx, event, {
      to: await managersOf(tx, buildingId),
      template: "fees_charged",
      variables: {
        plan: name,
        period,
        invoices,
        isIssued,
        open,
        total: { amount: total, currency },
      },
      subject: { type: "building", id: buildingId },
    });
  },
  "charge_plan.blocked": async (event, tx) => {
    const { buildingId, name, period, code } = event.payload;
    await notify(tx, event, {
      to: await managersOf(tx, buildingId),
      template: "fees_blocked",
      variables: { plan: name, period, code },
      subject: { type: "building", id: buildingId },
    });
  },
  "charge_run.outdated": async (event, tx) => {
    const { buildingId, invoices } = event.payload;
    await notify(tx, event, {
      to: await managersOf(tx, buildingId),
      template: "fees_outdated",
      variables: { invoices },
      subject: { type: "building", id: buildingId },
    });
  },
} satisfies HandlersOf<"notifications">;
