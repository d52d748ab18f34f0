/** Decides which bank accounts a SEPA transfer file can pay. */
import { isSEPACountry } from "ibantools";

/** The European Economic Area: the EU, Iceland, Liechtenstein and Norway. `ibantools` lists only SEPA as a whole. */
const EEA_COUNTRIES = new Set(
  "AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IS IT LI LT LU LV MT NL NO PL PT RO SE SI SK".split(
    " ",
  ),
);

/**
 * Returns whether the building's SEPA file may have a transfer to this account. A transfer to a SEPA country outside
 * the EEA, such as Switzerland, needs the payer's structured address, which billing doesn't have. A building that has
 * its own account in such a country can still pay within that country.
 */
function fitsSepaFile(payeeIban: string, buildingIban: string | null): boolean {
  const country = payeeIban.slice(0, 2);
  return (
    EEA_COUNTRIES.has(country) ||
    (isSEPACountry(country) && country === buildingIban?.slice(0, 2))
  );
}

/** Returns whether a manager must transfer a payout by hand, because the run's SEPA file leaves it out. */
export const isLeftOutOfFile = (
  currency: string,
  payeeIban: string,
  buildingIban: string | null,
): boolean => currency === "EUR" && !fitsSepaFile(payeeIban, buildingIban);

/**
 * Returns whether the bank may reject the building's SEPA file. The EPC's rulebook requires the payer's address if
 * either bank is outside the EEA, and the file has no address.
 */
export const needsPayerAddress = (buildingIban: string): boolean =>
  !EEA_COUNTRIES.has(buildingIban.slice(0, 2));
