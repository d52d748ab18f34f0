/** Phone numbers in E.164 format. */

import type { CountryCode } from "libphonenumber-js/max";
import { InvalidInputError } from "#backbone/basics";
import { type Finding, finding } from "#shared/tables/findings";
import { fold } from "#shared/text/fold";

export type ReadPhone = (text: string) => { value: string } | { fault: Finding };

const MARKS = /[\s().\-/·\u2010-\u2015]/g;
const WITH_CODE = "must be a number with its country code, such as +49 30 901820";
const UNKNOWN = "must be a number that exists in its country's numbering plan";

/**
 * Parses numbers as people write them, with digits of any script: `0049 (0)30 / 90 18 20` is +4930901820. Uses the
 * complete numbering plans (`max`), because the smaller sets check only the length. They are loaded on first use, since
 * few nodes need them (0.15 MB).
 * @param country also accept numbers as they are dialled there, with their area code: `030 901820`
 */
export async function phoneReader(country = ""): Promise<ReadPhone> {
  const { parsePhoneNumberFromString, isSupportedCountry, getCountryCallingCode } =
    await import("libphonenumber-js/max");
  const valid = (text: string, of?: CountryCode) => {
    const parsed = parsePhoneNumberFromString(text, of);
    return parsed?.isValid() ? parsed : undefined;
  };
  /** A spreadsheet program drops the zero or plus before a number. Only the plus can be told, and not always. */
  const national = (digits: string, of: CountryCode): string | undefined => {
    const parsed = valid(digits, of);
    if (parsed?.formatNational().replace(/\D/g, "") === digits) return parsed.number;
    return digits.startsWith(getCountryCallingCode(of)) && !valid(`0${digits}`, of)
      ? valid(`+${digits}`)?.number
      : undefined;
  };
  return (text) => {
    const plain = fold(text).replace(MARKS, "").replace(/^00/, "+");
    if (plain.startsWith("+")) {
      const value = valid(plain)?.number;
      return value ? { value } : { fault: finding("PHONE_UNKNOWN", UNKNOWN) };
    }
    if (!isSupportedCountry(country))
      return { fault: finding("PHONE_INCOMPLETE", WITH_CODE) };
    const value = national(plain, country);
    return value
      ? { value }
      : {
          fault: finding(
            "PHONE_INCOMPLETE",
            `${WITH_CODE}, or one that exists in ${country}, with its whole area code`,
          ),
        };
  };
}

/** For numbers sent by programs, which must be in E.164 format. @throws InvalidInputError naming `/phone` */
export async function checkPhone(phone: string): Promise<string> {
  const read = (await phoneReader())(phone);
  if ("value" in read && read.value === phone) return phone;
  const meant =
    "value" in read ? `: use ${read.value}, without the zero after the country code` : "";
  const message = UNKNOWN + meant;
  throw new InvalidInputError(`The input is invalid: /phone ${message}.`, {
    errors: [{ path: "/phone", message }],
  });
}
