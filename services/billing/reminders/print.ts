/** One PDF with a reminder for each of some accounts. */
import { Readable } from "node:stream";
import type { ActionContext } from "#shared/domain/implement";
import { inWorker } from "#shared/workers/pool";
import { dayIn } from "../basics/days.ts";
import { knownSettings } from "../invoices/load-settings.ts";
import { checkManages } from "../invoices/repository.ts";
import { sellerOf } from "../invoices/settings.ts";
import { NothingToRemindError } from "../payers/errors.ts";
import { findAccount } from "../payers/repository.ts";
import { loadUnitNames } from "../payers/unit-names.ts";
import type { Letter, renderReminders } from "./letter.ts";
import { loadNotices } from "./notice.ts";

const render = inWorker<typeof renderReminders>(
  new URL("./letter.ts", import.meta.url),
  "renderReminders",
);

/** @throws NotFoundError if an account is not the caller's, NothingToRemindError if none is late */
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
    const settings = await knownSettings({ db, call, now }, account.buildingId);
    const notices = await store.inTransaction((tx) => loadNotices(tx, settings, account));
    const head = {
      from: sellerOf(settings),
      to: { name: account.name, address: account.address },
      house: settings.house,
      language: settings.language,
      today: dayIn(now, settings.house.timeZone),
    };
    for (const notice of notices) {
      // A debt that names no flat may concern any of the payer's.
      const unitIds = notice.debts.flatMap(({ unitId }) => unitId ?? account.unitIds);
      const flats = Object.fromEntries(await loadUnitNames(call, unitIds));
      letters.push({ ...notice, ...head, flats, signer });
    }
  }
  if (letters.length === 0) throw new NothingToRemindError();
  const pdf = await render(letters);
  sendFile({ name: "reminder.pdf", type: "application/pdf", bytes: pdf.length });
  return Readable.from([pdf]);
}
