/** The payment page. */

import { sumText } from "#shared/money";
import { escapeHtml } from "#shared/text/html";
import type { Payment } from "./book.ts";
import { CARDS } from "./cards.ts";

const STYLE = `body{font:16px/1.5 system-ui,sans-serif;max-width:34rem;margin:3rem auto;padding:0 1rem;color:#1c2430}
h1{font-size:1.3rem}input,button{font:inherit;padding:.5rem .8rem;margin:.2rem .3rem .2rem 0}input{width:16rem}
.sum{font-size:2rem;font-weight:600}.note{color:#5a6678;font-size:.9rem}table{font-size:.9rem;border-spacing:.8rem .1rem}`;

/** A page, or a redirection to `to`. */
export type Shown = { status: number; html: string } | { to: string };

export const page = (title: string, body: string): string =>
  `<!doctype html><html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">` +
  `<title>${escapeHtml(title)}</title><style>${STYLE}</style></head><body><h1>${escapeHtml(title)}</h1>${body}` +
  `<p class="note">This is the sandbox payment provider. No real money is moved.</p></body></html>`;

const back = ({ returnUrl }: Payment): string =>
  returnUrl === null ? "" : `<p><a href="${escapeHtml(returnUrl)}">Back</a></p>`;

const cards = (withDebits = true): string => {
  const offered = Object.entries(CARDS).filter(
    ([, { isDebit }]) => withDebits || !isDebit,
  );
  const rows = offered.map(
    ([number, { says }]) => `<tr><td>${number}<td>${escapeHtml(says)}`,
  );
  return `<table>${rows.join("")}</table>`;
};

/** The start page of the provider. */
export const homePage = (): string =>
  page(
    "Test payments",
    `<p><code>POST /api/v1/payments/{id}/confirm</code> creates a payment page for each payment.</p>
<p>The <a href="/dashboard">dashboard</a> makes refunds, disputes and payouts.</p>${cards()}`,
  );

export function payPage(payment: Payment, fault = payment.declined): string {
  return page(
    "Pay",
    `<p class="sum">${sumText("en", payment)}</p>${fault === null ? "" : `<p role="alert">${escapeHtml(fault)}</p>`}
<form method="post"><label>Card number${payment.canWait ? " or IBAN" : ""} <input name="number" value="4242424242424242" autocomplete="off"></label>
<p><button name="do" value="pay">Pay</button><button name="do" value="decline">Decline</button>
<button name="do" value="3ds">3-D Secure</button><button name="do" value="leave">Leave</button></p></form>
${cards(payment.canWait === true)}`,
  );
}

/** 3-D Secure: confirmation by the cardholder. */
export const askPage = (payment: Payment): string =>
  page(
    "Your bank asks",
    `<p>Do you want to pay <b>${sumText("en", payment)}</b>?</p><form method="post">
<button name="do" value="allow">Yes, pay</button><button name="do" value="decline">No</button></form>`,
  );

const ENDS = {
  succeeded: "Paid",
  processing: "Your payment is on its way",
  cancelled: "This payment is closed",
  requires_action: "Not paid",
} as const;

export const endPage = (payment: Payment): string =>
  page(
    ENDS[payment.status],
    `<p class="sum">${sumText("en", payment)}</p>${back(payment)}`,
  );
export const lostPage = (): string => page("There is nothing to pay here", "");
