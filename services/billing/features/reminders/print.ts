/** Creates one PDF with the reminder letters for several payer accounts. */
import { Readable } from "node:stream";
import type { ActionContext } from "#shared/domain/implement";
import { inWorker } from "#shared/workers/pool";
import { NothingToRemindError } from "../../books/payers/errors.ts";
import { findAccount } from "../../books/payers/repository.ts";
import { loadUnitNames } from "../../books/payers/unit-names.ts";
import { toLocalDay } from "../../documents/basics/days.ts";
import { loadOrCreateSettings } from "../../documents/invoices/load-settings.ts";
import { checkManages } from "../../documents/invoices/repository.ts";
import { toSeller } from "../../documents/invoices/settings.ts";
import type { Letter, renderReminders } from "./letter.ts";
import { loadNotices } from "./notice.ts";

const render = inWorker<typeof renderReminders>(
  new URL("./letter.ts", import.meta.url),
  "renderReminders",
);

/**
 * Renders the reminder letters for the payer accounts, and returns the PDF as a stream.
 * @throws NotFoundError if the caller does not manage an account's building
 * @throws NothingToRemindError if none of the accounts has overdue debts
 */
export async function printLetters(
  {
    actor,
    store,
    call,
    deps,
    now,
    sendFile,
  }: Omit<ActionContext<"billing.printReminder">, "params">,
  accountIds: readonly string[],
): Promise<Readable> {
  const { db } = store;
  const [person] = (await call("iam.people", { userIds: [actor.userId] })).people;
  const { displayName: name = "", phone = null, email = null } = person ?? {};
  const signer = { name, firm: deps.firmName, phone, email };
  const letters: Letter[] = [];
  for (const id of accountIds) {
    const account = await findAccount(db, id, actor);
    checkManages(actor, account.buildingId);
    const settings = await loadOrCreateSettings({ db, call, now }, account.buildingId);
    const notices = await store.inTransaction((tx) => loadNotices(tx, settings, account));
    const letterhead = {
      from: toSeller(settings),
      to: { name: account.name, address: account.address },
      house: settings.house,
      language: settings.language,
      today: toLocalDay(now, settings.house.timeZone),
    };
    for (const notice of notices) {
      // For a debt without a unit, the letter names all of the payer's units, because the debt may concern any of them.
      const unitIds = notice.debts.flatMap(({ unitId }) => unitId ?? account.unitIds);
      const flats = Object.fromEntries(await loadUnitNames(call, unitIds));
      letters.push({ ...notice, ...letterhead, flats, signer });
    }
  }
  if (letters.length === 0) throw new NothingToRemindError();
  const pdf = await render(letters);
  sendFile({ name: "reminder.pdf", type: "application/pdf", bytes: pdf.length });
  return Readable.from([pdf]);
}
