/** Loads what a reminder says, and where it can be sent. */
import type { Static } from "typebox";
import type { Tx } from "#backbone";
import { dayIn } from "../basics/days.ts";
import { addressBook } from "../house-fees/addresses.ts";
import { invoices } from "../invoices/repository.ts";
import { type SettingsDoc, sellerOf } from "../invoices/settings.ts";
import type { AccountDoc } from "../payers/account.ts";
import { toAccountReference } from "../payers/reference.ts";
import { loadArrears } from "./arrears.ts";
import type { NoticeSchema } from "./contract.ts";
import { choosePayBy } from "./pay-by.ts";
import { createPlanner, listProven } from "./plan.ts";

export type Notice = Static<typeof NoticeSchema>;

/** @returns one for each currency in which something is overdue */
export async function loadNotices(
  tx: Tx<"billing">,
  settings: SettingsDoc,
  account: AccountDoc,
): Promise<(Notice & { payBy: string })[]> {
  const { accounts, bank } = await loadArrears(tx, settings, account._id);
  const found = await invoices(tx)
    .find({ accountId: account._id, status: "overdue" })
    .toArray();
  const invoicesById = new Map(found.map((one) => [one._id, one]));
  const { name: payee, iban } = sellerOf(settings);
  const { timeZone } = settings.house;
  const plan = createPlanner(settings.reminderDays, timeZone, bank);
  return accounts.flatMap((all) => {
    const debts = listProven(all, bank);
    if (debts.length === 0) return [];
    // A transfer pays the invoice that it names, and then the payer's oldest debts.
    const [reference] = debts.flatMap(({ id }) => invoicesById.get(id)?.reference ?? []);
    const next = plan(all).find(({ at }) => at > tx.now);
    return {
      payBy: choosePayBy(dayIn(tx.now, timeZone), next && dayIn(next.at, timeZone)),
      currency: all[0].currency,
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

/** The e-mail addresses of payers without a login, by account. Call it outside a transaction. */
export async function loadEmails(
  tools: Parameters<typeof addressBook>[0],
  buildingId: string,
  accounts: readonly AccountDoc[],
): Promise<Map<string, string>> {
  const charged = accounts.flatMap(
    ({ _id: accountId, payerId, name, address, unitIds }) => {
      const about = { accountId, buyer: { name, address, country: null, taxId: null } };
      return payerId ? [] : [about, ...unitIds.map((unitId) => ({ ...about, unitId }))];
    },
  );
  const findEmail = await addressBook(tools, buildingId, charged);
  return new Map(
    charged.flatMap((one) => {
      const email = findEmail(one);
      return email ? [[one.accountId, email] as const] : [];
    }),
  );
}
