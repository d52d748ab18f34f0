/** Handles a payer's requests to the sandbox's payment page. */
import { setTimeout as delay } from "node:timers/promises";
import type { Payment, PaymentBook } from "./book.ts";
import { findTestCard, type TestCard } from "./cards.ts";
import {
  notFoundPage,
  type PageResponse,
  payPage,
  resultPage,
  threeDSecurePage,
} from "./page.ts";
import type { Webhooks } from "./webhooks.ts";

export interface Checkout {
  book: PaymentBook;
  webhooks: Webhooks;
  runDelayed(work: () => void): void;
}

/**
 * Shows the payment page, or handles its submitted form.
 * @param form the submitted form, or undefined if the payer only opens the page
 * @param returnUrl where to redirect the payer at the end
 */
export async function handleCheckout(
  checkout: Checkout,
  token: string,
  form: URLSearchParams | undefined,
  returnUrl: string | null,
): Promise<PageResponse> {
  const payment = checkout.book.findByToken(token);
  if (!payment) return { status: 404, html: notFoundPage() };
  const returnTarget = returnUrl === null ? undefined : URL.parse(returnUrl);
  if (
    returnTarget !== undefined &&
    returnTarget?.protocol !== "http:" &&
    returnTarget?.protocol !== "https:"
  )
    return {
      status: 422,
      html: payPage(payment, "return_url must begin with http:// or https://."),
    };
  const respondWithResult = (status: number): PageResponse => {
    if (!returnTarget) return { status, html: resultPage(payment) };
    // Stripe also reports the result in the query parameter `redirect_status`.
    const isPaid = payment.status === "succeeded" || payment.status === "processing";
    returnTarget.searchParams.set("redirect_status", isPaid ? payment.status : "failed");
    return { to: returnTarget.href };
  };
  if (payment.status !== "requires_action") return respondWithResult(410);
  if (!form) return { status: 200, html: payPage(payment) };
  return (await submitPaymentForm(checkout, payment, form)) ?? respondWithResult(200);
}

/**
 * Handles the submitted payment form.
 * @returns the next page to show, or undefined if the payer has paid or has left
 */
async function submitPaymentForm(
  checkout: Checkout,
  payment: Payment,
  form: URLSearchParams,
): Promise<PageResponse | undefined> {
  const button = form.get("do") ?? "pay";
  if (button === "leave") return undefined;
  const card = chooseTestCard(button, form);
  const reject = (message: string) => ({ status: 422, html: payPage(payment, message) });
  if (!card) return reject("This is not a test card. Use one from the list.");
  if (card.isDebit && !payment.canWait)
    return reject("A direct debit takes too long for this payment. Use a card.");
  if (card.declined !== undefined && !card.isDebit) {
    checkout.book.decline(payment, card.declined);
    return { status: 402, html: payPage(payment) };
  }
  if (button === "3ds" || card.needs3ds)
    return { status: 200, html: threeDSecurePage(payment) };
  await charge(checkout, payment, card);
  return card.showsErrorPage ? { status: 500, html: notFoundPage() } : undefined;
}

/**
 * Charges the card immediately or after a delay. Depending on the test card, it also sends the webhook twice or opens a
 * dispute later.
 */
async function charge(
  { book, webhooks, runDelayed }: Checkout,
  payment: Payment,
  card: TestCard,
): Promise<void> {
  const finish = (): void => {
    if (card.declined !== undefined) {
      book.decline(payment, card.declined);
      return;
    }
    const event = book.succeed(payment, card);
    if (card.webhook === "twice" && event) webhooks.deliver(event);
    if (card.disputed) runDelayed(() => book.dispute(payment, card.disputed));
  };
  if (card.isDelayed || card.isDebit) {
    book.process(payment);
    return runDelayed(finish);
  }
  finish();
  if (webhooks.url !== "" && card.webhook === "before the answer") await delay(300);
}

/**
 * Returns the test card that matches the pressed button or the entered number, or undefined if the number is not a test
 * card.
 */
function chooseTestCard(button: string, form: URLSearchParams): TestCard | undefined {
  if (button === "allow") return { description: "" };
  if (button === "decline")
    return { description: "", declined: "The cardholder has refused." };
  return findTestCard(form.get("number") ?? "");
}
