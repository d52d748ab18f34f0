/**
 * Formats amounts of money. It has its own table of decimal places, because browsers deviate from ISO 4217 for some
 * currencies, such as forints and dinars.
 */

/**
 * The currencies by their number of decimal places. All other currencies have two.
 * @type {readonly [number, string][]}
 */
const CURRENCIES_BY_DECIMALS = [
  [0, "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF"],
  [3, "BHD IQD JOD KWD LYD OMR TND"],
  [4, "CLF UYW"],
];

/**
 * Formats an amount, such as 1250 in EUR as "€12.50".
 * @param {number} amount in minor units, such as cents
 * @param {string} currency an ISO 4217 code
 */
export function money(amount, currency) {
  const [digits] = CURRENCIES_BY_DECIMALS.find(([, codes]) =>
    codes.includes(currency),
  ) ?? [2];
  return new Intl.NumberFormat("en", {
    style: "currency",
    currency,
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  }).format(amount / 10 ** digits);
}
