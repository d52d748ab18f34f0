/** Passkeys belong to a domain, so browsers refuse them at an IP address. */
export const canUsePasskeys = (): boolean =>
  "PublicKeyCredential" in window && /[a-z]$/.test(location.hostname);
