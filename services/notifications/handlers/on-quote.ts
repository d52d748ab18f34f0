/** Notifies each side of a quote about the other's actions. */

import type { HandlersOf } from "#backbone";
import { excerpt } from "#backbone/basics";
import { notify } from "../planning/notify.ts";
import { findCustomers } from "../planning/order-recipients.ts";
import { workOf } from "./on-job.ts";

const EXCERPT = 1_000;
const about = (quoteId: string) => ({ type: "quote", id: quoteId }) as const;

export const onQuote = {
  "quote.requested": async (event, tx) => {
    const { quoteId, providerUserId, customerId, title, description } = event.payload;
    const variables = { title, text: excerpt(description, EXCERPT) };
    // The author of the text, which is erased with their account.
    const whose = {
      subject: about(quoteId),
      ...(customerId !== null && { namedId: customerId }),
    };
    await notify(tx, event, {
      to: [providerUserId],
      template: "quote_requested",
      variables,
      ...whose,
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
    const work = await workOf(tx, event.payload, from, to);
    const variables = { title, price: { amount, currency }, work, until };
    await notify(tx, event, {
      to: await findCustomers(tx, event.payload),
      template: "quote_offered",
      variables,
      subject: about(quoteId),
    });
  },
  "quote.countered": async (event, tx) => {
    const { quoteId, providerUserId, title, amount, currency } = event.payload;
    const variables = { title, price: amount === null ? null : { amount, currency } };
    const subject = about(quoteId);
    await notify(tx, event, {
      to: [providerUserId],
      template: "quote_countered",
      variables,
      subject,
    });
  },
  "quote.accepted": async (event, tx) => {
    // The provider is told of the booking instead.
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
    const work = await workOf(tx, event.payload, from, to);
    const subject = about(quoteId);
    await notify(tx, event, {
      to: [providerUserId],
      template: "quote_accepted",
      variables: { title, price: { amount, currency }, work, payBy },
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
    // If a customer closes a quote by accepting another, only its provider is notified.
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
      variables,
      subject: about(quoteId),
    });
  },
} satisfies HandlersOf<"notifications">;
