/** Phone numbers in E.164 format. */
import { InvalidInputError } from "#backbone/basics";
import { fold } from "#shared/text/fold";

export type ReadPhone = (text: string) => { value: string } | { fault: string };

const MARKS = /[\s().\-/·\u2010-\u2015]/g;
const UNKNOWN = "must be a number that exists in its country's numbering plan";

/**
 * Parses numbers as people write them, with digits of any script: `0049 (0)30 / 90 18 20` is +4930901820. Uses the
 * complete numbering plans (`max`), because the smaller sets check only the length. They are loaded on first use, since
 * few nodes need them (0.15 MB).
 */
export async function phoneReader(): Promise<ReadPhone> {
  const { parsePhoneNumberFromString } = await import("libphonenumber-js/max");
  return (text) => {
    const international = fold(text).replace(MARKS, "").replace(/^00/, "+");
    if (!international.startsWith("+"))
      return { fault: "must be a number with its country code, such as +49 30 901820" };
    const parsed = parsePhoneNumberFromString(international);
    return parsed?.isValid() ? { value: parsed.number } : { fault: UNKNOWN };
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
