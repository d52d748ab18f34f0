/**
 * The content of the QR code from which a banking app fills in a SEPA transfer (EPC069-12, version 002). This file does
 * not access the database.
 */
import { isSEPACountry } from "ibantools";
import { formatFixedPoint } from "../../basics/decimals.ts";
import { computeOutstanding, type InvoiceDoc } from "../model.ts";

const MAX_BYTES = 331;
const MAX_NAME_LENGTH = 70;

/**
 * Returns the text for an invoice's payment QR code. Returns undefined unless there is an amount to pay in euros to a
 * SEPA account.
 */
export function buildEpcPayload(invoice: InvoiceDoc): string | undefined {
  const { kind, currency, seller, reference, number } = invoice;
  const { iban } = seller;
  const outstanding = computeOutstanding(invoice);
  if (kind !== "invoice" || currency !== "EUR" || outstanding <= 0) return undefined;
  if (!iban || !isSEPACountry(iban.slice(0, 2))) return undefined;
  // The standard allows either a creditor reference or a free text, so the invoice number is used only if there is no
  // reference.
  const remittance = reference ? [reference] : ["", number];
  const [bic, purpose] = ["", ""];
  const buildPayload = (name: string): string =>
    [
      "BCD",
      "002",
      "1",
      "SCT",
      bic,
      name,
      iban,
      `EUR${formatFixedPoint(outstanding, 2)}`,
      purpose,
      ...remittance,
    ].join("\n");
  const nameCharacters = [...seller.name].slice(0, MAX_NAME_LENGTH);
  while (Buffer.byteLength(buildPayload(nameCharacters.join(""))) > MAX_BYTES)
    nameCharacters.pop();
  return buildPayload(nameCharacters.join(""));
}
