/**
 * A migration for the deadlines that releases up to 2.0.0 have moved after a breach, which got no timer. Only those in
 * the future get one, so that the upgrade causes no flood of notifications.
 */
import { WITHOUT_DEADLINE } from "#backbone/support";
import type { DomainMigration } from "#shared/domain/parts";
import { saveTicket, tickets } from "../repository.ts";
import { CLOCKS, retireBreach } from "../sla.ts";
import { ACTIVE_STATUSES } from "../states.ts";
import { setTimers } from "../timers.ts";

export const watchMovedDeadlines: DomainMigration<"tickets"> = async (db, _, store) => {
  for (const name of CLOCKS) {
    const path = `sla.${name}`;
    const filter = {
      status: { $in: ACTIVE_STATUSES },
      [`${path}.leftMs`]: null,
      [`${path}.breachedAt`]: { $ne: null },
      $expr: { $gt: [`$${path}.dueAt`, `$${path}.breachedAt`] },
    };
    for await (const { _id } of tickets(db).find(filter, WITHOUT_DEADLINE))
      await store.inTransaction(async (tx) => {
        const before = await tickets(tx).findOne({ _id, ...filter });
        if (!before || before.sla[name].dueAt <= tx.now) return;
        const sla = { ...before.sla, [name]: retireBreach(before.sla[name]) };
        const after = { ...before, sla, version: before.version + 1 };
        await saveTicket(tx, before, after, { actorId: "system:tickets" });
        await setTimers(tx, after);
      });
    // A node of 2.0.0 that saves a ticket overlooks its earlier breaches.
    await tickets(db).updateMany(
      { "desk.breached": false, [`${path}.earlierBreaches`]: { $exists: true } },
      { $set: { "desk.breached": true } },
      WITHOUT_DEADLINE,
    );
  }
};
