/** The HTML of the sandbox's payment pages. */

import { formatCurrency } from "#shared/money";
import { escapeHtml } from "#shared/text/html";
import type { Payment } from "./book.ts";
import { CARDS } from "./cards.ts";

const STYLE = `body{font:16px/1.5 system-ui,sans-serif;max-width:34rem;margin:3rem auto;padding:0 1rem;color:#1c2430}
h1{font-size:1.3rem}input,button{font:inherit;padding:.5rem .8rem;margin:.2rem .3rem .2rem 0}input{width:16rem}
.sum{font-size:2rem;font-weight:600}.note{color:#5a6678;font-size:.9rem}table{font-size:.9rem;border-spacing:.8rem .1rem}`;

/** An HTML page with its status code, or a redirect to the URL in `to`. */
export type PageResponse = { status: number; html: string } | { to: string };

export const page = (title: string, body: string): string =>
  `<!doctype html><html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">` +
  `<title>${escapeHtml(title)}</title><style>${STYLE}</style></head><body><h1>${escapeHtml(title)}</h1>${body}` +
  `<p class="note">This is the sandbox payment provider. No real money is moved.</p></body></html>`;

const renderBackLink = ({ returnUrl }: Payment): string =>
  returnUrl === null ? "" : `<p><a href="${escapeHtml(returnUrl)}">Back</a></p>`;

const renderCardTable = (withDebits = true): string => {
  const offeredCards = Object.entries(CARDS).filter(
    ([, { isDebit }]) => withDebits || !isDebit,
  );
  const rows = offeredCards.map(
    ([number, { description }]) => `<tr><td>${number}<td>${escapeHtml(description)}`,
  );
  return `<table>${rows.join("")}</table>`;
};

/** Renders the sandbox's start page, which lists the test cards. */
export const homePage = (): string =>
  page(
    "Test payments",
    `<p><code>POST /api/v1/payments/{id}/confirm</code> creates a payment page for each payment.</p>
<p>The <a href="/dashboard">dashboard</a> makes refunds, disputes and payouts.</p>${renderCardTable()}`,
  );

export function payPage(payment: Payment, errorMessage = payment.declined): string {
  return page(
    "Pay",
    `<p class="sum">${formatCurrency("en", payment)}</p>${errorMessage === null ? "" : `<p role="alert">${escapeHtml(errorMessage)}</p>`}
<form method="post"><label>Card number${payment.canWait ? " or IBAN" : ""} <input name="number" value="4242424242424242" autocomplete="off"></label>
<p><button name="do" value="pay">Pay</button><button name="do" value="decline">Decline</button>
<button name="do" value="3ds">3-D Secure</button><button name="do" value="leave">Leave</button></p></form>
${renderCardTable(payment.canWait === true)}`,
  );
}

/** Renders the 3-D Secure page, on which the cardholder confirms or declines the payment. */
export const threeDSecurePage = (payment: Payment): string =>
  page(
    "Your bank asks",
    `<p>Do you want to pay <b>${formatCurrency("en", payment)}</b>?</p><form method="post">
<button name="do" value="allow">Yes, pay</button><button name="do" value="decline">No</button></form>`,
  );

const RESULT_TITLES = {
  succeeded: "Paid",
  processing: "Your payment is on its way",
  cancelled: "This payment is closed",
  requires_action: "Not paid",
} as const;

export const resultPage = (payment: Payment): string =>
  page(
    RESULT_TITLES[payment.status],
    `<p class="sum">${formatCurrency("en", payment)}</p>${renderBackLink(payment)}`,
  );
export const notFoundPage = (): string => page("There is nothing to pay here", "");
