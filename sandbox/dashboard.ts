/** The page on which a developer does what a provider's dashboard, a payer's bank or time would do. */
import { sumText } from "#shared/money";
import { escapeHtml } from "#shared/text/html";
import type { Book, Payment } from "./book.ts";
import { RefusedError } from "./events.ts";
import { PAYOUT_TEXT } from "./funds.ts";
import { page, type Shown } from "./page.ts";

const NEWEST = 50;

const buttons = (id: string, verbs: Record<string, string>, more = ""): string => {
  const all = Object.entries(verbs).map(
    ([verb, text]) => `<button name="do" value="${verb}">${text}</button>`,
  );
  return `<form method="post"><input type="hidden" name="id" value="${escapeHtml(id)}">${more}${all.join("")}</form>`;
};

function accountRow({ funds }: Book, id: string | undefined, name: string): string {
  const sums = [...funds.balances(id)].map(([currency, amount]) =>
    sumText("en", { amount, currency }),
  );
  const review = id === undefined ? {} : { restrict: "Restrict", activate: "Activate" };
  const verbs = { payOut: "Pay out", failPayout: "Fail the last payout", ...review };
  return `<h3>${escapeHtml(name)}: ${sums.join(", ") || "empty"}</h3>${buttons(id ?? "", verbs)}`;
}

function paymentRow(payment: Payment): string {
  const { id, reference, amount, refunds, dispute } = payment;
  const state = `${refunds.length} refunds${dispute ? `, ${dispute.kind} ${dispute.status}` : ""}`;
  const field = `<label>Minor units <input name="amount" value="${amount}"></label>`;
  const verbs = dispute
    ? {
        won: "Win",
        lost: "Lose",
        ...(dispute.kind === "inquiry" && { chargeback: "Chargeback" }),
      }
    : { inquiry: "Inquiry", chargeback: "Chargeback", bounce: "Bounce" };
  return `<h3>${sumText("en", payment)}, ${state}</h3><p class="note">${escapeHtml(reference)}</p>${buttons(id, { refund: "Refund", ...verbs }, field)}`;
}

function dashboardPage(book: Book, fault = ""): string {
  const accounts = book.accounts.all.map(({ id, kind, canReceive }) =>
    accountRow(book, id, `A ${kind}, ${canReceive ? "active" : "not active"} (${id})`),
  );
  const paid = book.all
    .filter(({ status }) => status === "succeeded")
    .slice(-NEWEST)
    .reverse();
  return page(
    "Dashboard",
    `${fault && `<p role="alert">${escapeHtml(fault)}</p>`}<h2>Accounts</h2>
<p class="note">On a bank statement, a payout has the text ${PAYOUT_TEXT}.</p>
${accountRow(book, undefined, "The installation")}${accounts.join("")}<h2>Payments</h2>${paid.map(paymentRow).join("")}`,
  );
}

const NOTHING = "There is nothing to do this with.";

/** @throws RefusedError */
function actOnPayment(book: Book, payment: Payment, form: URLSearchParams): void {
  const verb = form.get("do");
  if (verb === "refund") book.refund(payment, { amount: Number(form.get("amount")) });
  else if (verb === "won" || verb === "lost") book.decide(payment, verb);
  else if (verb === "inquiry" || verb === "chargeback" || verb === "bounce")
    book.dispute(payment, verb);
  else throw new RefusedError(NOTHING);
}

/** @throws RefusedError */
function act(book: Book, form: URLSearchParams): void {
  const [verb, id] = [form.get("do"), form.get("id") || undefined];
  const [payment, account] = [book.find(id ?? ""), book.accounts.find(id ?? "")];
  const payout = book.funds
    .of(id)
    .findLast(({ kind, amount }) => kind === "payout" && amount < 0);
  if (payment) actOnPayment(book, payment, form);
  else if (verb === "payOut") book.funds.payOut(id);
  else if (verb === "failPayout" && payout) book.funds.fail(payout);
  else if (account && (verb === "restrict" || verb === "activate"))
    book.accounts.review(account, verb === "activate");
  else throw new RefusedError(NOTHING);
}

/** @param form undefined: the page is only opened */
export function dashboard(book: Book, form: URLSearchParams | undefined): Shown {
  if (!form) return { status: 200, html: dashboardPage(book) };
  try {
    act(book, form);
    return { to: "/dashboard" };
  } catch (error) {
    if (error instanceof RefusedError)
      return { status: 409, html: dashboardPage(book, error.message) };
    throw error;
  }
}
