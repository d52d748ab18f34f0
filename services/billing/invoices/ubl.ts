/** Renders an electronic invoice: EN 16931 in UBL 2.1 syntax. The standard prescribes the element order. Pure. */
import { DateTime } from "luxon";
import { toOneLine } from "#shared/documents/envelope";
import { exponentOf } from "#shared/formats/currency";
import { decimal } from "#shared/money";
import { pointed } from "../basics/decimals.ts";
import { xmlOf } from "../basics/xml.ts";
import {
  type InvoiceDoc,
  isVatId,
  type Party,
  type PricedLine,
  restOf,
} from "./model.ts";
import { invoiceWords } from "./pdf/words.ts";
import type { TaxCategory, TaxSum } from "./tax.ts";

/** An XML element's content. Undefined children are omitted. */
type Node = { [name: string]: Node | Node[] | string | undefined };

const UBL = "urn:oasis:names:specification:ubl:schema:xsd";
const VAT = { "cac:TaxScheme": { "cbc:ID": "VAT" } };
/** The unit code for "one" in UN/ECE Recommendation 20. */
const ONE = "C62";

/** The standard allows at most two decimals, and requires both parties' countries and, where tax applies, a tax id. */
export const isElectronic = ({ seller, buyer, currency, taxes }: InvoiceDoc): boolean =>
  seller.country !== null &&
  buyer.country !== null &&
  exponentOf(currency) <= 2 &&
  (seller.taxId !== null || taxes.every(({ category }) => category === "O"));

const percent = (rate: number): string => pointed(rate, 2);
const thousandths = (quantity: number): string => pointed(quantity, 3);

export function ublOf(invoice: InvoiceDoc, timeZone: string): string {
  const { kind, currency, taxes, lines, issuedAt, dueAt, period, corrects, note } =
    invoice;
  const isInvoice = kind === "invoice";
  const name = isInvoice ? "Invoice" : "CreditNote";
  const amount = (value: number): Node => ({
    "@currencyID": currency,
    "#": decimal({ amount: value, currency }),
  });
  const day = (at: Date | null): string | undefined =>
    (at && DateTime.fromJSDate(at, { zone: timeZone }).toISODate()) ?? undefined;
  const untaxed = taxes.some(({ category }) => category === "O");
  const content: Node = {
    "@xmlns": `${UBL}:${name}-2`,
    "@xmlns:cac": `${UBL}:CommonAggregateComponents-2`,
    "@xmlns:cbc": `${UBL}:CommonBasicComponents-2`,
    "cbc:CustomizationID": "urn:cen.eu:en16931:2017",
    "cbc:ID": invoice.number ?? "",
    "cbc:IssueDate": day(issuedAt),
    "cbc:DueDate": isInvoice ? day(dueAt) : undefined,
    [`cbc:${name}TypeCode`]: isInvoice ? "380" : "381",
    "cbc:Note": note ?? undefined,
    "cbc:DocumentCurrencyCode": currency,
    "cac:InvoicePeriod": period
      ? { "cbc:StartDate": period.from, "cbc:EndDate": period.to }
      : undefined,
    "cac:BillingReference": corrects
      ? { "cac:InvoiceDocumentReference": { "cbc:ID": corrects.number } }
      : undefined,
    "cac:AccountingSupplierParty": {
      "cac:Party": partyOf(
        invoice.seller,
        untaxed,
        invoice.soldBy?.providerId ?? invoice.buildingId,
      ),
    },
    "cac:AccountingCustomerParty": { "cac:Party": partyOf(invoice.buyer, untaxed) },
    "cac:PaymentMeans": paymentMeans(invoice),
    "cac:TaxTotal": {
      "cbc:TaxAmount": amount(invoice.tax),
      "cac:TaxSubtotal": taxes.map((sum) => subtotal(invoice, sum, amount)),
    },
    "cac:LegalMonetaryTotal": {
      "cbc:LineExtensionAmount": amount(invoice.net),
      "cbc:TaxExclusiveAmount": amount(invoice.net),
      "cbc:TaxInclusiveAmount": amount(invoice.total),
      "cbc:PrepaidAmount": invoice.paid > 0 ? amount(invoice.paid) : undefined,
      "cbc:PayableAmount": amount(restOf(invoice)),
    },
    [`cac:${name}Line`]: lines.map((line, index) =>
      lineOf(line, index, isInvoice, amount),
    ),
  };
  return xmlOf({ [name]: present(content) });
}

/** @param id identifies the seller to the buyer, even without a tax id */
function partyOf(
  { name, address, country, taxId }: Party,
  untaxed: boolean,
  id?: string,
): Node {
  const isVat = isVatId(taxId);
  const scheme = isVat ? VAT : { "cac:TaxScheme": { "cbc:ID": "FC" } };
  return {
    "cac:PartyIdentification": id === undefined ? undefined : { "cbc:ID": id },
    "cac:PostalAddress": {
      "cbc:StreetName": toOneLine(address),
      "cac:Country": { "cbc:IdentificationCode": country ?? undefined },
    },
    "cac:PartyTaxScheme":
      taxId && !(untaxed && isVat) ? { "cbc:CompanyID": taxId, ...scheme } : undefined,
    "cac:PartyLegalEntity": { "cbc:RegistrationName": name },
  };
}

/** Bank transfer details, included only if an amount is outstanding. */
function paymentMeans(invoice: InvoiceDoc): Node | undefined {
  const { seller, reference, kind } = invoice;
  if (seller.iban === null || kind === "credit_note" || restOf(invoice) <= 0)
    return undefined;
  return {
    "cbc:PaymentMeansCode": "30",
    "cbc:PaymentID": reference ?? undefined,
    "cac:PayeeFinancialAccount": { "cbc:ID": seller.iban },
  };
}

type AmountNode = (value: number) => Node;

function subtotal(
  { language }: InvoiceDoc,
  { category, rate, net, tax }: TaxSum,
  amount: AmountNode,
): Node {
  const reason =
    category === "S" || category === "Z"
      ? undefined
      : invoiceWords(language).untaxed[category];
  return {
    "cbc:TaxableAmount": amount(net),
    "cbc:TaxAmount": amount(tax),
    "cac:TaxCategory": {
      "cbc:ID": category,
      "cbc:Percent": percentOf(category, rate),
      "cbc:TaxExemptionReason": reason,
      ...VAT,
    },
  };
}

/** What is outside of the scope of tax has no rate, not even 0. */
const percentOf = (category: TaxCategory, rate: number): string | undefined =>
  category === "O" ? undefined : percent(rate);

/** UBL prices are net. The price is given for the whole quantity, because a unit price would need rounding. */
function lineOf(
  line: PricedLine,
  index: number,
  isInvoice: boolean,
  amount: AmountNode,
): Node {
  const { text, quantity, net, taxCategory, taxRate } = line;
  const count: Node = { "@unitCode": ONE, "#": thousandths(quantity) };
  return {
    "cbc:ID": String(index + 1),
    [isInvoice ? "cbc:InvoicedQuantity" : "cbc:CreditedQuantity"]: count,
    "cbc:LineExtensionAmount": amount(net),
    "cac:Item": {
      "cbc:Name": text,
      "cac:ClassifiedTaxCategory": {
        "cbc:ID": taxCategory,
        "cbc:Percent": percentOf(taxCategory, taxRate),
        ...VAT,
      },
    },
    "cac:Price": { "cbc:PriceAmount": amount(net), "cbc:BaseQuantity": count },
  };
}

/** Removes undefined elements recursively. */
function present(node: Node): Node {
  const kept = Object.entries(node).flatMap(([name, value]): [string, Node[string]][] => {
    if (value === undefined) return [];
    if (Array.isArray(value)) return [[name, value.map(present)]];
    return [[name, typeof value === "string" ? value : present(value)]];
  });
  return Object.fromEntries(kept);
}
