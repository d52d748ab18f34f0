/** Loads the content of a payer's reminder, and the e-mail address to which it can be sent. */
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import type { AccountDoc } from "../../books/payers/account.ts";
import { toAccountReference } from "../../books/payers/reference.ts";
import { toLocalDay } from "../../documents/basics/days.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import { type SettingsDoc, toSeller } from "../../documents/invoices/settings.ts";
import { loadEmailLookup } from "../../sources/house-fees/addresses.ts";
import { loadArrears } from "./arrears.ts";
import type { NoticeSchema } from "./contract.ts";
import { choosePayBy } from "./pay-by.ts";
import { createPlanner, listRemindableDebts } from "./plan.ts";

export type Notice = Static<typeof NoticeSchema>;

/** Loads the content of a payer's reminders, with one notice for each currency in which the payer has overdue debts. */
export async function loadNotices(
  tx: Tx<"billing">,
  settings: SettingsDoc,
  account: AccountDoc,
): Promise<(Notice & { payBy: string })[]> {
  const { accounts, bank: bankState } = await loadArrears(tx, settings, account._id);
  const overdueInvoices = await invoices(tx)
    .find({ accountId: account._id, status: "overdue" })
    .toArray();
  const invoicesById = new Map(overdueInvoices.map((invoice) => [invoice._id, invoice]));
  const { name: payee, iban } = toSeller(settings);
  const { timeZone } = settings.house;
  const planReminders = createPlanner(settings.reminderDays, timeZone, bankState);
  return accounts.flatMap((accountDebts) => {
    const debts = listRemindableDebts(accountDebts, bankState);
    if (debts.length === 0) return [];
    // One reference is enough for all debts, because a transfer pays the invoice that it names and then the payer's
    // oldest debts.
    const [reference] = debts.flatMap(({ id }) => invoicesById.get(id)?.reference ?? []);
    const nextStep = planReminders(accountDebts).find(({ at }) => at > tx.now);
    return {
      payBy: choosePayBy(
        toLocalDay(tx.now, timeZone),
        nextStep && toLocalDay(nextStep.at, timeZone),
      ),
      currency: accountDebts[0].currency,
      total: debts.reduce((sum, { rest }) => sum + rest, 0),
      debts: debts.map(({ id, kind, since, dueOn, rest }) => {
        const {
          number = null,
          period = null,
          lines = [],
          unitId,
        } = invoicesById.get(id) ?? {};
        const text = lines[0]?.text ?? "";
        return {
          kind,
          number,
          text,
          period,
          dueOn: number ? dueOn : since,
          rest,
          ...(unitId && { unitId }),
        };
      }),
      payee,
      iban,
      reference: reference ?? toAccountReference(account._id),
    };
  });
}

/**
 * Loads the e-mail addresses of the payers who have no user account, by payer account id. Call it outside a
 * transaction, because it may call another service.
 */
export async function loadEmails(
  context: Parameters<typeof loadEmailLookup>[0],
  buildingId: string,
  accounts: readonly AccountDoc[],
): Promise<Map<string, string>> {
  const addressees = accounts.flatMap(
    ({ _id: accountId, payerId, name, address, unitIds }) => {
      const addressee = {
        accountId,
        buyer: { name, address, country: null, taxId: null },
      };
      return payerId
        ? []
        : [addressee, ...unitIds.map((unitId) => ({ ...addressee, unitId }))];
    },
  );
  const findEmail = await loadEmailLookup(context, buildingId, addressees);
  return new Map(
    addressees.flatMap((addressee) => {
      const email = findEmail(addressee);
      return email ? [[addressee.accountId, email] as const] : [];
    }),
  );
}
