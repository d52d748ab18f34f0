/** The sandbox's dashboard page. A developer uses it to trigger refunds, disputes, payouts and account restrictions. */
import { formatCurrency } from "#shared/money";
import { escapeHtml } from "#shared/text/html";
import type { Payment, PaymentBook } from "./book.ts";
import { RefusedError } from "./events.ts";
import { PAYOUT_STATEMENT_TEXT } from "./funds.ts";
import { type PageResponse, page } from "./page.ts";

const MAX_LISTED_PAYMENTS = 50;

const renderButtons = (
  id: string,
  actions: Record<string, string>,
  extraFields = "",
): string => {
  const buttonTags = Object.entries(actions).map(
    ([action, text]) => `<button name="do" value="${action}">${text}</button>`,
  );
  return `<form method="post"><input type="hidden" name="id" value="${escapeHtml(id)}">${extraFields}${buttonTags.join("")}</form>`;
};

function renderAccountRow(
  { funds }: PaymentBook,
  id: string | undefined,
  name: string,
): string {
  const balances = [...funds.balances(id)].map(([currency, amount]) =>
    formatCurrency("en", { amount, currency }),
  );
  const reviewActions =
    id === undefined ? {} : { restrict: "Restrict", activate: "Activate" };
  const actions = {
    payOut: "Pay out",
    failPayout: "Fail the last payout",
    ...reviewActions,
  };
  return `<h3>${escapeHtml(name)}: ${balances.join(", ") || "empty"}</h3>${renderButtons(id ?? "", actions)}`;
}

function renderPaymentRow(payment: Payment): string {
  const { id, reference, amount, refunds, dispute } = payment;
  const state = `${refunds.length} refunds${dispute ? `, ${dispute.kind} ${dispute.status}` : ""}`;
  const field = `<label>Minor units <input name="amount" value="${amount}"></label>`;
  const actions = dispute
    ? {
        won: "Win",
        lost: "Lose",
        ...(dispute.kind === "inquiry" && { chargeback: "Chargeback" }),
      }
    : { inquiry: "Inquiry", chargeback: "Chargeback", bounce: "Bounce" };
  return `<h3>${formatCurrency("en", payment)}, ${state}</h3><p class="note">${escapeHtml(reference)}</p>${renderButtons(id, { refund: "Refund", ...actions }, field)}`;
}

function renderDashboard(book: PaymentBook, errorMessage = ""): string {
  const accounts = book.accounts.all.map(({ id, kind, canReceive }) =>
    renderAccountRow(
      book,
      id,
      `A ${kind}, ${canReceive ? "active" : "not active"} (${id})`,
    ),
  );
  const paidPayments = book.all
    .filter(({ status }) => status === "succeeded")
    .slice(-MAX_LISTED_PAYMENTS)
    .reverse();
  return page(
    "Dashboard",
    `${errorMessage && `<p role="alert">${escapeHtml(errorMessage)}</p>`}<h2>Accounts</h2>
<p class="note">On a bank statement, a payout has the text ${PAYOUT_STATEMENT_TEXT}.</p>
${renderAccountRow(book, undefined, "The installation")}${accounts.join("")}<h2>Payments</h2>${paidPayments.map(renderPaymentRow).join("")}`,
  );
}

const INVALID_ACTION_MESSAGE = "There is nothing to do this with.";

/**
 * Refunds the payment, or opens or decides its dispute, depending on the pressed button.
 * @throws RefusedError if the action is not possible
 */
function runPaymentAction(
  book: PaymentBook,
  payment: Payment,
  form: URLSearchParams,
): void {
  const action = form.get("do");
  if (action === "refund") book.refund(payment, { amount: Number(form.get("amount")) });
  else if (action === "won" || action === "lost") book.decide(payment, action);
  else if (action === "inquiry" || action === "chargeback" || action === "bounce")
    book.dispute(payment, action);
  else throw new RefusedError(INVALID_ACTION_MESSAGE);
}

/**
 * Runs the action of the pressed button on the payment or account that the form names.
 * @throws RefusedError if the action is not possible
 */
function runAction(book: PaymentBook, form: URLSearchParams): void {
  const [action, id] = [form.get("do"), form.get("id") || undefined];
  const [payment, account] = [book.find(id ?? ""), book.accounts.find(id ?? "")];
  const payout = book.funds
    .listMovements(id)
    .findLast(({ kind, amount }) => kind === "payout" && amount < 0);
  if (payment) runPaymentAction(book, payment, form);
  else if (action === "payOut") book.funds.payOut(id);
  else if (action === "failPayout" && payout) book.funds.failPayout(payout);
  else if (account && (action === "restrict" || action === "activate"))
    book.accounts.finishReview(account, action === "activate");
  else throw new RefusedError(INVALID_ACTION_MESSAGE);
}

/**
 * Shows the dashboard, or runs the action of its submitted form.
 * @param form the submitted form, or undefined if the page is only opened
 */
export function handleDashboard(
  book: PaymentBook,
  form: URLSearchParams | undefined,
): PageResponse {
  if (!form) return { status: 200, html: renderDashboard(book) };
  try {
    runAction(book, form);
    return { to: "/dashboard" };
  } catch (error) {
    if (error instanceof RefusedError)
      return { status: 409, html: renderDashboard(book, error.message) };
    throw error;
  }
}
