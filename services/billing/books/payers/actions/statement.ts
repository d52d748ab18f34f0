import { Readable } from "node:stream";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { inWorker } from "#shared/workers/pool";
import { toLocalDay } from "../../../documents/basics/days.ts";
import { loadOrCreateSettings } from "../../../documents/invoices/load-settings.ts";
import { toSeller } from "../../../documents/invoices/settings.ts";
import { findAccount } from "../repository.ts";
import { loadAccountStatement } from "../statement.ts";
import type { renderAccount } from "../statement-pdf.ts";

export const getAccountStatement = implement(
  "billing.getAccountStatement",
  async ({ params, actor, store: { db }, call, now }) => {
    const { buildingId } = await findAccount(db, params.id, actor);
    const settings = await loadOrCreateSettings({ db, call, now }, buildingId);
    const withNotes = isManagerOf(actor, buildingId);
    return readSnapshot(db, async (db) =>
      loadAccountStatement(db, await findAccount(db, params.id, actor), settings, {
        ...params,
        withNotes,
      }),
    );
  },
);

const render = inWorker<typeof renderAccount>(
  new URL("../statement-pdf.ts", import.meta.url),
  "renderAccount",
);

export const printAccountStatement = implement(
  "billing.printAccountStatement",
  async ({ params, actor, store: { db }, call, now, sendFile }) => {
    const { buildingId } = await findAccount(db, params.id, actor);
    const settings = await loadOrCreateSettings({ db, call, now }, buildingId);
    const pdf = await render({
      statement: await readSnapshot(db, async (db) =>
        loadAccountStatement(
          db,
          await findAccount(db, params.id, actor),
          settings,
          params,
        ),
      ),
      seller: toSeller(settings),
      houseAddress: settings.house.address,
      language: params.language ?? settings.language,
      today: toLocalDay(now, settings.house.timeZone),
    });
    sendFile({ name: "statement.pdf", type: "application/pdf", bytes: pdf.length });
    return Readable.from([pdf]);
  },
);
