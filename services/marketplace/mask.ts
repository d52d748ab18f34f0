/**
 * Masks e-mail addresses and phone numbers in the texts of a quote. The customer and the provider may not see each
 * other's contact details until a job is booked.
 */

export const CONTACT_PLACEHOLDER = "[hidden until a job is booked]";

/** Matches `@`, and also the spellings that people use to avoid detection, as in `ann (at) example (dot) com`. */
const AT_SIGN = "(?:@|\\s?[([]\\s?at\\s?[)\\]]\\s?)";
const DOT = "(?:\\.|\\s?[([]\\s?dot\\s?[)\\]]\\s?)";
const EMAIL = new RegExp(
  `[\\p{L}\\p{N}._%+-]{1,64}${AT_SIGN}[\\p{L}\\p{N}-]{1,63}(?:${DOT}[\\p{L}\\p{N}-]{1,63}){1,5}`,
  "giu",
);
/**
 * Matches a national phone number, such as `030 901820`: an area code with a leading zero, then 5 to 11 digits. The
 * lookarounds avoid matching a part of a date or time.
 */
const LOCAL_NUMBER =
  /(?<![\d.,:-])\(?0\d{1,5}\)?[\s/-]{0,2}\d(?:[\s/-]?\d){4,10}(?![\d:])/g;
const INTERNATIONAL_NUMBER = /(?:\+|\b00)[1-9](?:[\s()./-]{0,2}\d){6,14}/g;

export const maskContacts = (text: string): string =>
  text
    .replace(EMAIL, CONTACT_PLACEHOLDER)
    .replace(INTERNATIONAL_NUMBER, CONTACT_PLACEHOLDER)
    .replace(LOCAL_NUMBER, CONTACT_PLACEHOLDER);
