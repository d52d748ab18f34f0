/** Converts an invoice to the form that the API returns. This file does not access the database. */
import { viewOf } from "#shared/view";
import { computeOutstanding, type InvoiceDoc } from "./model.ts";
import { InvoiceSchema } from "./schemas.ts";

export const viewInvoice = viewOf(InvoiceSchema, (doc: InvoiceDoc) => ({
  providerId: doc.soldBy?.providerId ?? null,
  writtenOff: doc.writtenOff ?? 0,
  rest: doc.kind === "invoice" ? computeOutstanding(doc) : 0,
  pdf: doc.files && { bytes: doc.files.pdf.bytes, sha256: doc.files.pdf.sha256 },
}));
