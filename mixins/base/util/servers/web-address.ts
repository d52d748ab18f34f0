/** Validates the host names and URLs in settings. It checks only their text, and makes no connection. */
import { isIP } from "node:net";

/**
 * Returns whether the value is an IP address or a host name. A name's last part must begin with a letter, so that the
 * invalid address 10.0.0.256 isn't accepted as a name.
 */
export const isHost = (value: string): boolean =>
  isIP(value) !== 0 ||
  /^([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)*[a-z]([a-z0-9-]*[a-z0-9])?$/i.test(value);

/**
 * Returns whether the text's percent-encoding is valid. For example, each % must be followed by two hexadecimal digits.
 */
export function isDecodable(text: string): boolean {
  try {
    decodeURIComponent(text);
    return true;
  } catch {
    return false;
  }
}

/** Returns whether the text is a URL with a host, and with valid percent-encoding in its user name and password. */
export function isUrl(text: string): boolean {
  const { hostname, username, password } = URL.parse(text) ?? {};
  return Boolean(hostname) && isDecodable(`${username}${password}`);
}

/**
 * Returns an origin in the form that browsers send, in lower case and without a final slash. Returns undefined if the
 * text is not a URL, or has more than an origin, such as a path. Any scheme is accepted, because mobile apps have
 * origins such as capacitor://localhost.
 */
export function parseOrigin(text: string): string | undefined {
  const parsed = URL.parse(text);
  if (!parsed?.host) return undefined;
  const { origin, protocol, host, pathname, search, hash, username } = parsed;
  if (!["", "/"].includes(pathname) || `${search}${hash}${username}` !== "")
    return undefined;
  return origin === "null" ? `${protocol}//${host.toLowerCase()}` : origin;
}

/** Returns a host name or a wildcard such as `*.example.com` in lower case, or undefined if the text is neither. */
export const parseHostPattern = (text: string): string | undefined =>
  isHost(text.replace(/^\*\./, "")) ? text.toLowerCase() : undefined;
