/** All rows of the authorization matrix, by the name of their action. */

import { aiRows } from "./ai.ts";
import { analyticsRows } from "./analytics.ts";
import { bookingRows } from "./booking.ts";
import { communityRows } from "./community.ts";
import { fileRows } from "./files.ts";
import { houseRows } from "./house.ts";
import { iamRows } from "./iam.ts";
import { integrationRows } from "./integrations.ts";
import { invoiceRows } from "./invoices.ts";
import { marketRows } from "./market.ts";
import { notificationRows } from "./notifications.ts";
import { opsRows } from "./ops.ts";
import { payerRows } from "./payers.ts";
import { paymentRows, type Till } from "./payments.ts";
import { residencyRows } from "./residency.ts";
import type { Row } from "./row.ts";
import { searchRows } from "./search.ts";
import { streamRows } from "./stream.ts";
import { ticketRows } from "./tickets.ts";

export const allRows = (till: Till): Record<string, Row> => ({
  ...aiRows,
  ...analyticsRows,
  ...bookingRows,
  ...communityRows,
  ...fileRows,
  ...houseRows,
  ...iamRows,
  ...integrationRows,
  ...invoiceRows,
  ...marketRows,
  ...notificationRows,
  ...opsRows,
  ...payerRows,
  ...paymentRows(till),
  ...residencyRows,
  ...searchRows,
  ...streamRows,
  ...ticketRows,
});
