/** Validates e-mail addresses, and converts them to the canonical form in which they are stored and compared. */
import { domainToASCII } from "node:url";
import { createTrimmer } from "#backbone/basics";

export const MAX_EMAIL_LENGTH = 254;
/** The maximum length of the part before the @, in octets (RFC 5321, 4.5.3.1.1). */
const MAX_LOCAL_PART_LENGTH = 64;
const MAX_DOMAIN_LENGTH = 253;

/**
 * Matches a valid part before the @. Only an ASCII dot-atom (RFC 5322) is allowed, because few mail servers accept
 * more.
 */
const LOCAL_PART = /^[\w!#$%&'*+/=?^`{|}~-]+(\.[\w!#$%&'*+/=?^`{|}~-]+)*$/;
/**
 * Matches a domain that is safe to pass to `domainToASCII`: letters, marks and digits of any script, dots and hyphens.
 * That function would interpret other characters as parts of a URL.
 */
const DOMAIN = /^[\p{L}\p{M}\p{N}.-]+$/u;
const LABEL = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;
/** Matches a top-level domain, which has at least two letters and no digits, unless it is in Punycode (`xn--`). */
const TOP_LEVEL = /^([a-z]{2,63}|xn--[a-z0-9-]{2,59})$/;

/** Removes spaces and invisible characters from both ends of an address, where copying and pasting often adds them. */
const trimInvisible = createTrimmer("\\s\\p{Cf}");

/**
 * Converts an address to lower case and Unicode NFKC, and its domain to ASCII. For example, `Ann＠MÜNCHEN.de` becomes
 * `ann@xn--mnchen-3ya.de`.
 */
export function canonicalEmail(text: string): string {
  const normalized = trimInvisible(text.normalize("NFKC")).toLowerCase();
  const atSignIndex = normalized.lastIndexOf("@");
  const [localPart, domain] = [
    normalized.slice(0, atSignIndex),
    normalized.slice(atSignIndex + 1),
  ];
  const ascii = atSignIndex > 0 && DOMAIN.test(domain) ? domainToASCII(domain) : "";
  return ascii === "" ? normalized : `${localPart}@${ascii}`;
}

/**
 * Validates an address that is already in canonical form. Returns undefined if it is valid, and otherwise an error text
 * that follows the field's name, such as "must be an e-mail address".
 */
export function findEmailProblem(email: string): string | undefined {
  const atSignIndex = email.lastIndexOf("@");
  const [localPart, domain] = [email.slice(0, atSignIndex), email.slice(atSignIndex + 1)];
  if (atSignIndex <= 0 || domain === "")
    return "must be an e-mail address, such as ann@example.com";
  if (localPart.length > MAX_LOCAL_PART_LENGTH)
    return `has ${localPart.length} characters before the @; the maximum is ${MAX_LOCAL_PART_LENGTH}`;
  if (email.length > MAX_EMAIL_LENGTH)
    return `has ${email.length} characters; the maximum is ${MAX_EMAIL_LENGTH}`;
  if (!LOCAL_PART.test(localPart))
    return "must be an e-mail address: before the @, only ASCII letters, digits and characters such as . _ + - are allowed";
  const labels = domain.split(".");
  if (domain.length > MAX_DOMAIN_LENGTH || !labels.every((label) => LABEL.test(label)))
    return "must be an e-mail address: there is no valid domain after the @";
  if (labels.length < 2 || !TOP_LEVEL.test(labels.at(-1) ?? ""))
    return "must be an e-mail address: the domain must end with a top-level domain, as in example.com";
  return undefined;
}
