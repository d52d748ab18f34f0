import type { Readable } from "node:stream";
import type { Db } from "mongodb";
import { excerpt, NotFoundError } from "#backbone/basics";
import { type ActionContext, implement } from "#shared/domain/implement";
import { LinkInvalidError, NotElectronicError } from "../errors.ts";
import { openFile } from "../files.ts";
import { createLinkToken, loadSecret, parseLinkToken } from "../link.ts";
import { computeOutstanding, type InvoiceDoc, type StoredFile } from "../model.ts";
import { findInvoice, readInvoice } from "../repository.ts";
import { viewInvoice } from "../view.ts";

export const getInvoice = implement(
  "billing.getInvoice",
  async ({ params, actor, store }) =>
    viewInvoice(await findInvoice(store.db, params.id, actor)),
);

type SendFile = ActionContext<"billing.getInvoicePdf">["sendFile"];

function sendDocument(
  db: Db,
  { number }: InvoiceDoc,
  file: StoredFile,
  type: "pdf" | "xml",
  sendFile: SendFile,
): Readable {
  sendFile({ name: `${number}.${type}`, type: `application/${type}`, bytes: file.bytes });
  return openFile(db, file);
}

export const getInvoicePdf = implement(
  "billing.getInvoicePdf",
  async ({ params, actor, store: { db }, sendFile }) => {
    const invoice = await findInvoice(db, params.id, actor);
    if (!invoice.files) throw new NotFoundError("The PDF of a draft");
    return sendDocument(db, invoice, invoice.files.pdf, "pdf", sendFile);
  },
);

export const getInvoiceXml = implement(
  "billing.getInvoiceXml",
  async ({ params, actor, store: { db }, sendFile }) => {
    const invoice = await findInvoice(db, params.id, actor);
    if (!invoice.files) throw new NotFoundError("The XML of a draft");
    if (!invoice.files.xml) throw new NotElectronicError();
    return sendDocument(db, invoice, invoice.files.xml, "xml", sendFile);
  },
);

const MAX_PURPOSE_LENGTH = 300;

export const invoiceLink = implement(
  "billing.invoiceLink",
  async ({ params, store, now }) => {
    const link = { invoiceId: params.id, userId: params.userId };
    const token = createLinkToken(await loadSecret(store.db), link, now);
    const invoice = await readInvoice(store.db, params.id);
    if (!invoice) return { token };
    const { number, lines, period, seller, reference } = invoice;
    const texts = new Set(lines.map(({ text }) => text));
    const purpose = excerpt([...texts].join("; "), MAX_PURPOSE_LENGTH);
    const { name: payee, iban } = seller;
    const rest = computeOutstanding(invoice);
    return { token, invoice: { number, purpose, period, payee, iban, reference, rest } };
  },
);

/** Returns an invoice's PDF without a login. The signed token from the e-mail proves that the caller is its recipient. */
export const getLinkedInvoice = implement(
  "billing.getLinkedInvoice",
  async ({ params, store: { db }, now, sendFile }) => {
    const { invoiceId, userId } = parseLinkToken(await loadSecret(db), params.token, now);
    const invoice = await readInvoice(db, invoiceId);
    if (!invoice?.files) throw new NotFoundError("The invoice");
    if (userId && userId !== invoice.payerId) throw new LinkInvalidError();
    return sendDocument(db, invoice, invoice.files.pdf, "pdf", sendFile);
  },
);
