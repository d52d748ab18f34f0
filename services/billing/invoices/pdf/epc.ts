/** The content of the QR code from which a banking app fills in a SEPA transfer (EPC069-12, version 002). Pure. */
import { isSEPACountry } from "ibantools";
import { pointed } from "../../basics/decimals.ts";
import { type InvoiceDoc, restOf } from "../model.ts";

const MAX_BYTES = 331;
const MAX_NAME = 70;

/** @returns undefined if there is nothing to pay, or not in euros to a SEPA account */
export function epcOf(invoice: InvoiceDoc): string | undefined {
  const { kind, currency, seller, reference, number } = invoice;
  const { iban } = seller;
  const rest = restOf(invoice);
  if (kind !== "invoice" || currency !== "EUR" || rest <= 0) return undefined;
  if (!iban || !isSEPACountry(iban.slice(0, 2))) return undefined;
  // A code has a creditor reference or a text, never both.
  const remittance = reference ? [reference] : ["", number];
  const [bic, purpose] = ["", ""];
  const withName = (name: string): string =>
    [
      "BCD",
      "002",
      "1",
      "SCT",
      bic,
      name,
      iban,
      `EUR${pointed(rest, 2)}`,
      purpose,
      ...remittance,
    ].join("\n");
  const letters = [...seller.name].slice(0, MAX_NAME);
  while (Buffer.byteLength(withName(letters.join(""))) > MAX_BYTES) letters.pop();
  return withName(letters.join(""));
}
