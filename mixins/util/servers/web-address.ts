/** Checks addresses in settings, as text, without connecting. */
import { isIP } from "node:net";

/** The last part of a host name can't be a number: 10.0.0.256 is an invalid address, not a name. */
export const isHost = (value: string): boolean =>
  isIP(value) !== 0 ||
  /^([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)*[a-z]([a-z0-9-]*[a-z0-9])?$/i.test(value);

/** False if a % is not followed by two hexadecimal digits. */
export function isDecodable(text: string): boolean {
  try {
    decodeURIComponent(text);
    return true;
  } catch {
    return false;
  }
}

/** A URL with a host, and a user name and password that can be decoded. */
export function isUrl(text: string): boolean {
  const { hostname, username, password } = URL.parse(text) ?? {};
  return Boolean(hostname) && isDecodable(`${username}${password}`);
}

/**
 * The origin as browsers send it: in lower case, without a path. undefined: the text contains more than an origin. Apps
 * for phones have their own schemes, such as capacitor://localhost.
 */
export function originOf(text: string): string | undefined {
  const parsed = URL.parse(text);
  if (!parsed?.host) return undefined;
  const { origin, protocol, host, pathname, search, hash, username } = parsed;
  if (!["", "/"].includes(pathname) || `${search}${hash}${username}` !== "")
    return undefined;
  return origin === "null" ? `${protocol}//${host.toLowerCase()}` : origin;
}

/** A host name, or `*.` and a domain, in lower case. undefined: neither. */
export const hostPatternOf = (text: string): string | undefined =>
  isHost(text.replace(/^\*\./, "")) ? text.toLowerCase() : undefined;
