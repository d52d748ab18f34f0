const COUNTRIES_BY_CURRENCY = {
  EUR: "AD AT BE BG CY DE EE ES FI FR GR HR IE IT LT LU LV MC ME MT NL PT SI SK SM",
  CHF: "CH LI",
  CZK: "CZ",
  DKK: "DK",
  GBP: "GB",
  HUF: "HU",
  NOK: "NO",
  PLN: "PL",
  RON: "RO",
  SEK: "SE",
  UAH: "UA",
};

/**
 * Guesses the country and its currency from an IBAN's first two letters. It knows most European countries, and returns
 * undefined for others.
 */
export function guessFromIban(
  iban: string,
): { country: string; currency: string } | undefined {
  const country = iban.trim().slice(0, 2).toUpperCase();
  const [currency] =
    Object.entries(COUNTRIES_BY_CURRENCY).find(([, countries]) =>
      countries.split(" ").includes(country),
    ) ?? [];
  return currency ? { country, currency } : undefined;
}
