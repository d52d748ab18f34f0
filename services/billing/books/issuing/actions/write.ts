import type { Static } from "typebox";
import type { Call } from "#backbone";
import { NotFoundError, newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { publishCorrection } from "../../../documents/basics/audit.ts";
import { checkPlausibleDay } from "../../../documents/basics/plausible-days.ts";
import {
  BuyerMissingError,
  CurrencyMissingError,
  PayerUnknownError,
  PeriodBackwardsError,
  RefundNeededError,
} from "../../../documents/invoices/errors.ts";
import { loadOrCreateSettings } from "../../../documents/invoices/load-settings.ts";
import {
  checkReverseCharge,
  getSourcePaymentId,
  type InvoiceDoc,
  type Line,
  newDraft,
  type Party,
  type Period,
  toDiscardedDraft,
} from "../../../documents/invoices/model.ts";
import {
  checkManages,
  findManagedInvoice,
  saveInvoice,
} from "../../../documents/invoices/repository.ts";
import type {
  LineInputSchema,
  PartyInputSchema,
} from "../../../documents/invoices/schemas.ts";
import {
  type SettingsDoc,
  toResidentBuyer,
  toSeller,
} from "../../../documents/invoices/settings.ts";
import { QUANTITY_ONE } from "../../../documents/invoices/tax.ts";
import { findUnrelatedUser } from "../../../documents/invoices/unrelated-users.ts";
import { viewInvoice } from "../../../documents/invoices/view.ts";
import { OtherLoginError } from "../../payers/errors.ts";
import { findAccount } from "../../payers/repository.ts";
import { issueCredits } from "../issue-credit.ts";

interface Addressee {
  payerId?: string;
  buyer?: Static<typeof PartyInputSchema>;
}

/**
 * Returns the buyer of a manual invoice: the given name and address, or else the user's name with the building's
 * address.
 * @throws BuyerMissingError, PayerUnknownError
 */
async function resolveBuyer(
  call: Call,
  settings: SettingsDoc,
  { payerId, buyer }: Addressee,
): Promise<Party> {
  const user =
    payerId === undefined ? undefined : await call("iam.userExists", { userId: payerId });
  if (user && !user.exists) throw new PayerUnknownError();
  if (buyer) return { country: settings.country, taxId: null, ...buyer };
  if (!user) throw new BuyerMissingError();
  return toResidentBuyer(settings, user.displayName);
}

/** Fills in the defaults of a line: a quantity of one, and the tax rate and category from the building's settings. */
const withLineDefaults = (
  line: Static<typeof LineInputSchema>,
  { taxRate, taxCategory }: SettingsDoc,
): Line => ({
  quantity: QUANTITY_ONE,
  taxRate,
  taxCategory,
  ...line,
});

/**
 * Checks that a period doesn't end before it begins, and that its years are plausible.
 * @throws PeriodBackwardsError, DayImplausibleError
 */
function checkPeriod({ from, to }: Period, now: Date): void {
  if (to < from) throw new PeriodBackwardsError();
  checkPlausibleDay("/period/from", from, now);
  checkPlausibleDay("/period/to", to, now);
}

export const createInvoice = implement(
  "billing.createInvoice",
  async ({ params, actor, call, store, now }) => {
    const { buildingId, lines, period = null, note = null, payerId, accountId } = params;
    checkManages(actor, buildingId);
    const settings = await loadOrCreateSettings({ db: store.db, call, now }, buildingId);
    const { currency, language, paymentDays } = settings;
    if (currency === null) throw new CurrencyMissingError();
    if (period) checkPeriod(period, now);
    if (payerId !== undefined && (await findUnrelatedUser(call, buildingId, [payerId])))
      throw new PayerUnknownError();
    const account = accountId ? await findAccount(store.db, accountId, actor) : undefined;
    if (account && account.buildingId !== buildingId)
      throw new NotFoundError("The account");
    if (account && payerId && payerId !== account.payerId) throw new OtherLoginError();
    const accountBuyer = account && {
      buyer: { name: account.name, address: account.address },
    };
    const buyer = await resolveBuyer(call, settings, { ...accountBuyer, ...params });
    const id = newId();
    const invoice = newDraft(
      id,
      {
        buildingId,
        payerId: payerId ?? account?.payerId ?? null,
        account: payerId ?? id,
        ...(accountId && { accountId }),
        currency,
        language,
        paymentDays,
        seller: toSeller(settings),
        buyer,
        period,
        note,
        lines: lines.map((line) => withLineDefaults(line, settings)),
      },
      now,
    );
    checkReverseCharge(invoice);
    return store.inTransaction(async (tx) => {
      await saveInvoice(tx, invoice);
      return viewInvoice(invoice);
    });
  },
);

export const discardInvoice = implement(
  "billing.discardInvoice",
  async ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const draft = toDiscardedDraft(
        await findManagedInvoice(tx, { id, actor, ifMatch }),
        tx.now,
      );
      await saveInvoice(tx, draft);
      return viewInvoice(draft);
    }),
);

export const creditInvoice = implement(
  "billing.creditInvoice",
  async ({ params, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const invoice = await findManagedInvoice(tx, { id: params.id, actor, ifMatch });
      // A job's invoice belongs to no payer account, which could receive the credit.
      const paymentId = invoice.soldBy && getSourcePaymentId(invoice);
      if (paymentId) throw new RefundNeededError(paymentId);
      const [note] = (await issueCredits(tx, [invoice], params)) as [InvoiceDoc];
      const { total: amount, currency } = note;
      publishCorrection(tx, "invoice_credited", invoice, { amount, currency });
      return viewInvoice(note);
    }),
);
