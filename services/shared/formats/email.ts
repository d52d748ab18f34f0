/** E-mail addresses in the form in which they are stored and compared. */
import { domainToASCII } from "node:url";
import { createTrimmer } from "#backbone/basics";

export const MAX_EMAIL = 254;
/** Maximum length before the @ in octets (RFC 5321, 4.5.3.1.1). */
const MAX_LOCAL = 64;
const MAX_DOMAIN = 253;

/** An ASCII dot-atom (RFC 5322); few mail servers accept more. */
const LOCAL = /^[\w!#$%&'*+/=?^`{|}~-]+(\.[\w!#$%&'*+/=?^`{|}~-]+)*$/;
/**
 * Letters, marks and digits of any script, dots and hyphens. `domainToASCII` would interpret other characters as parts
 * of a URL.
 */
const DOMAIN = /^[\p{L}\p{M}\p{N}.-]+$/u;
const LABEL = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;
/** Top-level domains contain no digits and have at least two letters. */
const TOP_LEVEL = /^([a-z]{2,63}|xn--[a-z0-9-]{2,59})$/;

/** Removes spaces and invisible characters from a copied address. */
const withoutEdges = createTrimmer("\\s\\p{Cf}");

/** Converts to lower case, NFKC and an ASCII domain: `Ann＠MÜNCHEN.de` -> `ann@xn--mnchen-3ya.de`. */
export function canonicalEmail(text: string): string {
  const plain = withoutEdges(text.normalize("NFKC")).toLowerCase();
  const at = plain.lastIndexOf("@");
  const [local, domain] = [plain.slice(0, at), plain.slice(at + 1)];
  const ascii = at > 0 && DOMAIN.test(domain) ? domainToASCII(domain) : "";
  return ascii === "" ? plain : `${local}@${ascii}`;
}

/** Returns the rest of a sentence that begins with the field's name, for an address in canonical form. */
export function emailFault(email: string): string | undefined {
  const at = email.lastIndexOf("@");
  const [local, domain] = [email.slice(0, at), email.slice(at + 1)];
  if (at <= 0 || domain === "")
    return "must be an e-mail address, such as ann@example.com";
  if (local.length > MAX_LOCAL)
    return `has ${local.length} characters before the @; the maximum is ${MAX_LOCAL}`;
  if (email.length > MAX_EMAIL)
    return `has ${email.length} characters; the maximum is ${MAX_EMAIL}`;
  if (!LOCAL.test(local))
    return "must be an e-mail address: before the @, only ASCII letters, digits and characters such as . _ + - are allowed";
  const labels = domain.split(".");
  if (domain.length > MAX_DOMAIN || !labels.every((label) => LABEL.test(label)))
    return "must be an e-mail address: there is no valid domain after the @";
  if (labels.length < 2 || !TOP_LEVEL.test(labels.at(-1) ?? ""))
    return "must be an e-mail address: the domain must end with a top-level domain, as in example.com";
  return undefined;
}
