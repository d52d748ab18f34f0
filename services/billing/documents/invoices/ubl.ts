/**
 * Renders an electronic invoice: EN 16931 in UBL 2.1 syntax. The standard prescribes the element order. This file does
 * not access the database.
 */
import { toLocalDay } from "#shared/days";
import { toOneLine } from "#shared/documents/envelope";
import { getCurrencyDigits } from "#shared/formats/currency";
import { toDecimalString } from "#shared/money";
import { formatFixedPoint } from "../basics/decimals.ts";
import { buildXml } from "../basics/xml.ts";
import {
  computeOutstanding,
  type InvoiceDoc,
  isVatId,
  type Party,
  type PricedLine,
} from "./model.ts";
import { invoiceWords } from "./pdf/words.ts";
import type { TaxCategory, TaxSum } from "./tax.ts";

/** An XML element's content. Undefined children are omitted. */
type XmlNode = { [name: string]: XmlNode | XmlNode[] | string | undefined };

const UBL_NAMESPACE = "urn:oasis:names:specification:ubl:schema:xsd";
const VAT = { "cac:TaxScheme": { "cbc:ID": "VAT" } };
/** The unit code for "one" in UN/ECE Recommendation 20. */
const UNIT_CODE_ONE = "C62";

/**
 * Returns whether an invoice can be rendered as an electronic invoice. EN 16931 requires the countries of both parties,
 * and a currency with at most two decimals. If tax applies, it also requires the seller's tax id.
 */
export const isElectronic = ({ seller, buyer, currency, taxes }: InvoiceDoc): boolean =>
  seller.country !== null &&
  buyer.country !== null &&
  getCurrencyDigits(currency) <= 2 &&
  (seller.taxId !== null || taxes.every(({ category }) => category === "O"));

const formatPercent = (rate: number): string => formatFixedPoint(rate, 2);
const formatQuantity = (quantity: number): string => formatFixedPoint(quantity, 3);

export function ublOf(invoice: InvoiceDoc, timeZone: string): string {
  const { kind, currency, taxes, lines, issuedAt, dueAt, period, corrects, note } =
    invoice;
  const isInvoice = kind === "invoice";
  const name = isInvoice ? "Invoice" : "CreditNote";
  const toAmountNode = (value: number): XmlNode => ({
    "@currencyID": currency,
    "#": toDecimalString({ amount: value, currency }),
  });
  const formatDay = (time: Date | null): string | undefined =>
    time ? toLocalDay(time, timeZone) : undefined;
  const isOutsideTaxScope = taxes.some(({ category }) => category === "O");
  const content: XmlNode = {
    "@xmlns": `${UBL_NAMESPACE}:${name}-2`,
    "@xmlns:cac": `${UBL_NAMESPACE}:CommonAggregateComponents-2`,
    "@xmlns:cbc": `${UBL_NAMESPACE}:CommonBasicComponents-2`,
    "cbc:CustomizationID": "urn:cen.eu:en16931:2017",
    "cbc:ID": invoice.number ?? "",
    "cbc:IssueDate": formatDay(issuedAt),
    "cbc:DueDate": isInvoice ? formatDay(dueAt) : undefined,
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
      "cac:Party": buildParty(
        invoice.seller,
        isOutsideTaxScope,
        invoice.soldBy?.providerId ?? invoice.buildingId,
      ),
    },
    "cac:AccountingCustomerParty": {
      "cac:Party": buildParty(invoice.buyer, isOutsideTaxScope),
    },
    "cac:PaymentMeans": buildPaymentMeans(invoice),
    "cac:TaxTotal": {
      "cbc:TaxAmount": toAmountNode(invoice.tax),
      "cac:TaxSubtotal": taxes.map((taxSum) =>
        buildTaxSubtotal(invoice, taxSum, toAmountNode),
      ),
    },
    "cac:LegalMonetaryTotal": {
      "cbc:LineExtensionAmount": toAmountNode(invoice.net),
      "cbc:TaxExclusiveAmount": toAmountNode(invoice.net),
      "cbc:TaxInclusiveAmount": toAmountNode(invoice.total),
      "cbc:PrepaidAmount": invoice.paid > 0 ? toAmountNode(invoice.paid) : undefined,
      "cbc:PayableAmount": toAmountNode(computeOutstanding(invoice)),
    },
    [`cac:${name}Line`]: lines.map((line, index) =>
      buildLine(line, index, isInvoice, toAmountNode),
    ),
  };
  return buildXml({ [name]: omitUndefined(content) });
}

/**
 * Builds the XML element for the seller or the buyer.
 * @param id identifies the seller to the buyer, even if the seller has no tax id
 */
function buildParty(
  { name, address, country, taxId }: Party,
  isOutsideTaxScope: boolean,
  id?: string,
): XmlNode {
  const isVat = isVatId(taxId);
  const scheme = isVat ? VAT : { "cac:TaxScheme": { "cbc:ID": "FC" } };
  return {
    "cac:PartyIdentification": id === undefined ? undefined : { "cbc:ID": id },
    "cac:PostalAddress": {
      "cbc:StreetName": toOneLine(address),
      "cac:Country": { "cbc:IdentificationCode": country ?? undefined },
    },
    "cac:PartyTaxScheme":
      taxId && !(isOutsideTaxScope && isVat)
        ? { "cbc:CompanyID": taxId, ...scheme }
        : undefined,
    "cac:PartyLegalEntity": { "cbc:RegistrationName": name },
  };
}

/**
 * Builds the XML element with the details for a bank transfer. Returns undefined if nothing is to be paid, or the
 * seller has no IBAN.
 */
function buildPaymentMeans(invoice: InvoiceDoc): XmlNode | undefined {
  const { seller, reference, kind } = invoice;
  if (seller.iban === null || kind === "credit_note" || computeOutstanding(invoice) <= 0)
    return undefined;
  return {
    "cbc:PaymentMeansCode": "30",
    "cbc:PaymentID": reference ?? undefined,
    "cac:PayeeFinancialAccount": { "cbc:ID": seller.iban },
  };
}

type AmountNodeBuilder = (value: number) => XmlNode;

function buildTaxSubtotal(
  { language }: InvoiceDoc,
  { category, rate, net, tax }: TaxSum,
  toAmountNode: AmountNodeBuilder,
): XmlNode {
  const reason =
    category === "S" || category === "Z"
      ? undefined
      : invoiceWords(language).untaxed[category];
  return {
    "cbc:TaxableAmount": toAmountNode(net),
    "cbc:TaxAmount": toAmountNode(tax),
    "cac:TaxCategory": {
      "cbc:ID": category,
      "cbc:Percent": formatTaxRate(category, rate),
      "cbc:TaxExemptionReason": reason,
      ...VAT,
    },
  };
}

/**
 * Formats a tax rate. Returns undefined for category O (outside the scope of tax), which must have no rate, not even 0.
 */
const formatTaxRate = (category: TaxCategory, rate: number): string | undefined =>
  category === "O" ? undefined : formatPercent(rate);

/**
 * Builds the XML element for an invoice line. UBL needs net prices. The price is given for the whole quantity, because
 * a net price per unit would need rounding.
 */
function buildLine(
  line: PricedLine,
  index: number,
  isInvoice: boolean,
  toAmountNode: AmountNodeBuilder,
): XmlNode {
  const { text, quantity, net, taxCategory, taxRate } = line;
  const quantityNode: XmlNode = {
    "@unitCode": UNIT_CODE_ONE,
    "#": formatQuantity(quantity),
  };
  return {
    "cbc:ID": String(index + 1),
    [isInvoice ? "cbc:InvoicedQuantity" : "cbc:CreditedQuantity"]: quantityNode,
    "cbc:LineExtensionAmount": toAmountNode(net),
    "cac:Item": {
      "cbc:Name": text,
      "cac:ClassifiedTaxCategory": {
        "cbc:ID": taxCategory,
        "cbc:Percent": formatTaxRate(taxCategory, taxRate),
        ...VAT,
      },
    },
    "cac:Price": {
      "cbc:PriceAmount": toAmountNode(net),
      "cbc:BaseQuantity": quantityNode,
    },
  };
}

/** Removes undefined elements recursively. */
function omitUndefined(node: XmlNode): XmlNode {
  const entries = Object.entries(node).flatMap(
    ([name, value]): [string, XmlNode[string]][] => {
      if (value === undefined) return [];
      if (Array.isArray(value)) return [[name, value.map(omitUndefined)]];
      return [[name, typeof value === "string" ? value : omitUndefined(value)]];
    },
  );
  return Object.fromEntries(entries);
}
