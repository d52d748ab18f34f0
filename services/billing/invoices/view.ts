/** An invoice as clients see it. Pure. */
import { viewOf } from "#shared/view";
import { type InvoiceDoc, restOf } from "./model.ts";
import { InvoiceSchema } from "./schemas.ts";

export const viewInvoice = viewOf(InvoiceSchema, (doc: InvoiceDoc) => ({
  providerId: doc.soldBy?.providerId ?? null,
  writtenOff: doc.writtenOff ?? 0,
  rest: doc.kind === "invoice" ? restOf(doc) : 0,
  pdf: doc.files && { bytes: doc.files.pdf.bytes, sha256: doc.files.pdf.sha256 },
}));
