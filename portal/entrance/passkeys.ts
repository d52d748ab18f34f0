/**
 * Returns whether passkeys work on this page. They are bound to a domain name, so browsers reject them if the host is
 * an IP address.
 */
export const canUsePasskeys = (): boolean =>
  "PublicKeyCredential" in window && /[a-z]$/.test(location.hostname);
