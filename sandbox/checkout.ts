/** What a payer does on the payment page. */
import { setTimeout as delay } from "node:timers/promises";
import type { Book, Payment } from "./book.ts";
import { type Outcome, outcomeOf } from "./cards.ts";
import { askPage, endPage, lostPage, payPage, type Shown } from "./page.ts";
import type { Webhooks } from "./webhooks.ts";

export interface Checkout {
  book: Book;
  webhooks: Webhooks;
  later(work: () => void): void;
}

/** @param form undefined: the page is only opened @param returnUrl where the payer is sent at the end */
export async function checkOut(
  checkout: Checkout,
  token: string,
  form: URLSearchParams | undefined,
  returnUrl: string | null,
): Promise<Shown> {
  const payment = checkout.book.byToken(token);
  if (!payment) return { status: 404, html: lostPage() };
  const back = returnUrl === null ? undefined : URL.parse(returnUrl);
  if (back !== undefined && back?.protocol !== "http:" && back?.protocol !== "https:")
    return {
      status: 422,
      html: payPage(payment, "return_url must begin with http:// or https://."),
    };
  const end = (status: number): Shown => {
    if (!back) return { status, html: endPage(payment) };
    // Stripe adds the same parameter.
    const isPaid = payment.status === "succeeded" || payment.status === "processing";
    back.searchParams.set("redirect_status", isPaid ? payment.status : "failed");
    return { to: back.href };
  };
  if (payment.status !== "requires_action") return end(410);
  if (!form) return { status: 200, html: payPage(payment) };
  return (await submit(checkout, payment, form)) ?? end(200);
}

/** @returns undefined if the payer is done */
async function submit(
  checkout: Checkout,
  payment: Payment,
  form: URLSearchParams,
): Promise<Shown | undefined> {
  const wanted = form.get("do") ?? "pay";
  if (wanted === "leave") return undefined;
  const card = cardOf(wanted, form);
  const refused = (why: string) => ({ status: 422, html: payPage(payment, why) });
  if (!card) return refused("This is not a test card. Use one from the list.");
  if (card.isDebit && !payment.canWait)
    return refused("A direct debit takes too long for this payment. Use a card.");
  if (card.declined !== undefined && !card.isDebit) {
    checkout.book.decline(payment, card.declined);
    return { status: 402, html: payPage(payment) };
  }
  if (wanted === "3ds" || card.asks) return { status: 200, html: askPage(payment) };
  await charge(checkout, payment, card);
  return card.breaks ? { status: 500, html: lostPage() } : undefined;
}

/** Immediately or later, with webhooks as the card requires. */
async function charge(
  { book, webhooks, later }: Checkout,
  payment: Payment,
  card: Outcome,
): Promise<void> {
  const finish = (): void => {
    if (card.declined !== undefined) {
      book.decline(payment, card.declined);
      return;
    }
    const event = book.succeed(payment, card);
    if (card.webhook === "twice" && event) webhooks.tell(event);
    if (card.disputed) later(() => book.dispute(payment, card.disputed));
  };
  if (card.late || card.isDebit) {
    book.process(payment);
    return later(finish);
  }
  finish();
  if (webhooks.url !== "" && card.webhook === "before the answer") await delay(300);
}

/** The result of submitting the page. undefined: the number is not a test card. */
function cardOf(wanted: string, form: URLSearchParams): Outcome | undefined {
  if (wanted === "allow") return { says: "" };
  if (wanted === "decline") return { says: "", declined: "The cardholder has refused." };
  return outcomeOf(form.get("number") ?? "");
}
