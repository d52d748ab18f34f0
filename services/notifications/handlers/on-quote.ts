/** Notifies the customer of a quote about the provider's actions, and the provider about the customer's actions. */

import type { HandlersOf } from "#backbone";
import { excerpt } from "#backbone/basics";
import { notify } from "../planning/notify.ts";
import { findCustomers } from "../planning/order-recipients.ts";
import { loadWorkTime } from "./on-job.ts";

const MAX_EXCERPT_LENGTH = 1_000;
const toSubject = (quoteId: string) => ({ type: "quote", id: quoteId }) as const;

export const onQuote = {
  "quote.requested": async (event, tx) => {
    const { quoteId, providerUserId, customerId, title, description } = event.payload;
    const variables = { title, text: excerpt(description, MAX_EXCERPT_LENGTH) };
    // `namedId` records the customer as the text's author, so that the text is erased if they delete their account.
    const references = {
      subject: toSubject(quoteId),
      ...(customerId !== null && { namedId: customerId }),
    };
    await notify(tx, event, {
      to: [providerUserId],
      template: "quote_requested",
      variables,
      ...references,
    });
  },
  "quote.offered": async (event, tx) => {
    const {
      quoteId,
      title,
      amount,
      currency,
      from,
      to,
      expiresAt: until,
    } = event.payload;
    const workTime = await loadWorkTime(tx, event.payload, from, to);
    const variables = { title, price: { amount, currency }, work: workTime, until };
    await notify(tx, event, {
      to: await findCustomers(tx, event.payload),
      template: "quote_offered",
      variables,
      subject: toSubject(quoteId),
    });
  },
  "quote.countered": async (event, tx) => {
    const { quoteId, providerUserId, title, amount, currency } = event.payload;
    const variables = { title, price: amount === null ? null : { amount, currency } };
    const subject = toSubject(quoteId);
    await notify(tx, event, {
      to: [providerUserId],
      template: "quote_countered",
      variables,
      subject,
    });
  },
  "quote.accepted": async (event, tx) => {
    // A job that is paid later (`onAccount`) is booked at once, so the provider is notified of the booking instead.
    if (event.payload.onAccount) return;
    const {
      quoteId,
      providerUserId,
      title,
      amount,
      currency,
      from,
      to,
      payBefore: payBy,
    } = event.payload;
    const workTime = await loadWorkTime(tx, event.payload, from, to);
    const subject = toSubject(quoteId);
    await notify(tx, event, {
      to: [providerUserId],
      template: "quote_accepted",
      variables: { title, price: { amount, currency }, work: workTime, payBy },
      subject,
    });
  },
  "quote.status_changed": async (event, tx) => {
    const {
      quoteId,
      providerUserId,
      title,
      from,
      to: status,
      reason,
      actorId,
    } = event.payload;
    // A quote is closed when the customer accepts another quote, so only its provider needs to be notified. Nobody is
    // notified if a closed quote is reopened.
    const isReopened = from === "closed";
    const variables = { title, status, reason };
    await notify(tx, event, {
      to: [
        ...(status === "closed" || isReopened
          ? []
          : await findCustomers(tx, event.payload)),
        isReopened ? null : providerUserId,
      ],
      except: actorId,
      template: "quote_status_changed",
      reasonBy: event.payload.reasonById ?? actorId,
      variables,
      subject: toSubject(quoteId),
    });
  },
} satisfies HandlersOf<"notifications">;
