/** Parses and validates phone numbers, which are stored in E.164 format, such as `+4930901820`. */

import type { CountryCode } from "libphonenumber-js/max";
import { InvalidInputError } from "#backbone/basics";
import { createFinding, type Finding } from "#shared/tables/findings";
import { fold } from "#shared/text/fold";

export type PhoneParser = (text: string) => { value: string } | { fault: Finding };

const SEPARATORS = /[\s().\-/·\u2010-\u2015]/g;
const MISSING_CODE_MESSAGE =
  "must be a number with its country code, such as +49 30 901820";
const UNKNOWN_NUMBER_MESSAGE =
  "must be a number that exists in its country's numbering plan";

/**
 * Returns a function that parses phone numbers as people write them, with digits of any script. For example, `0049
 * (0)30 / 90 18 20` becomes `+4930901820`. It uses libphonenumber's complete metadata (`max`), because the smaller sets
 * check only the length. The metadata (0.15 MB) is loaded on first use, because few nodes need it.
 * @param country if given, numbers of this country are also accepted without the country code, such as `030 901820`
 */
export async function loadPhoneParser(country = ""): Promise<PhoneParser> {
  const { parsePhoneNumberFromString, isSupportedCountry, getCountryCallingCode } =
    await import("libphonenumber-js/max");
  const parseValid = (text: string, countryCode?: CountryCode) => {
    const parsed = parsePhoneNumberFromString(text, countryCode);
    return parsed?.isValid() ? parsed : undefined;
  };
  /**
   * Parses a number that doesn't begin with a plus. Spreadsheet programs drop a leading plus or zero. So a number that
   * begins with the country's calling code gets its plus back, unless a leading zero would make it valid too. A lost
   * zero is never restored.
   */
  const parseNational = (
    digits: string,
    countryCode: CountryCode,
  ): string | undefined => {
    const parsed = parseValid(digits, countryCode);
    if (parsed?.formatNational().replace(/\D/g, "") === digits) return parsed.number;
    return digits.startsWith(getCountryCallingCode(countryCode)) &&
      !parseValid(`0${digits}`, countryCode)
      ? parseValid(`+${digits}`)?.number
      : undefined;
  };
  return (text) => {
    const compactText = fold(text).replace(SEPARATORS, "").replace(/^00/, "+");
    if (compactText.startsWith("+")) {
      const value = parseValid(compactText)?.number;
      return value
        ? { value }
        : { fault: createFinding("PHONE_UNKNOWN", UNKNOWN_NUMBER_MESSAGE) };
    }
    if (!isSupportedCountry(country))
      return { fault: createFinding("PHONE_INCOMPLETE", MISSING_CODE_MESSAGE) };
    const value = parseNational(compactText, country);
    return value
      ? { value }
      : {
          fault: createFinding(
            "PHONE_INCOMPLETE",
            `${MISSING_CODE_MESSAGE}, or one that exists in ${country}, with its whole area code`,
          ),
        };
  };
}

/**
 * Validates a phone number that an application has sent, which must already be in E.164 format, and returns it.
 * @throws InvalidInputError for the field `/phone` if the number is invalid
 */
export async function checkPhone(phone: string): Promise<string> {
  const result = (await loadPhoneParser())(phone);
  if ("value" in result && result.value === phone) return phone;
  const suggestion =
    "value" in result
      ? `: use ${result.value}, without the zero after the country code`
      : "";
  const message = UNKNOWN_NUMBER_MESSAGE + suggestion;
  throw new InvalidInputError(`The input is invalid: /phone ${message}.`, {
    errors: [{ path: "/phone", message }],
  });
}
