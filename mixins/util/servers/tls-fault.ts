/** Explains TLS errors, which a retry can't solve. */
import { partOf } from "../values/part-of.ts";

export interface TlsFault {
  reason: string;
  remedy: string;
}

/** Parameter names for the TLS files in this kind of URL. */
interface Names {
  /** The parameter that enables TLS. */
  on: string;
  ca: string;
  own: string;
  port: string;
}
export const AMQP_TLS: Names = {
  on: "amqps://",
  ca: "?cacertfile=/path/to/ca.pem",
  own: "?certfile=...&keyfile=...",
  port: "amqp:// or the broker's TLS port (5671)",
};
export const MONGO_TLS: Names = {
  on: "tls=true",
  ca: "tlsCAFile=/path/to/ca.pem",
  own: "tlsCertificateKeyFile=/path/to/both.pem",
  port: "a server with TLS, or remove tls=true",
};

const UNKNOWN_AUTHORITY = [
  "SELF_SIGNED_CERT_IN_CHAIN",
  "DEPTH_ZERO_SELF_SIGNED_CERT",
  "UNABLE_TO_GET_ISSUER_CERT",
  "UNABLE_TO_GET_ISSUER_CERT_LOCALLY",
  "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
  "CERT_UNTRUSTED",
  "INVALID_CA",
];
const TIME = ["CERT_HAS_EXPIRED", "CERT_NOT_YET_VALID"];
const NAME = ["ERR_TLS_CERT_ALTNAME_INVALID", "HOSTNAME_MISMATCH"];
const NO_TLS = [
  "ERR_SSL_WRONG_VERSION_NUMBER",
  "ERR_SSL_PACKET_LENGTH_TOO_LONG",
  "EPROTO",
];

/** @param setting its name @returns undefined if it is not a TLS error */
export function tlsFault(
  error: unknown,
  setting: string,
  names: Names,
): TlsFault | undefined {
  const code = codesOf(error).find(isOfTls);
  if (code === undefined) return undefined;
  const told = (reason: string, remedy: string): TlsFault => ({
    reason: `${reason} (${code})`,
    remedy,
  });
  if (UNKNOWN_AUTHORITY.includes(code))
    return told(
      `The certificate of the server at ${setting} was issued by an unknown authority`,
      `store the authority's certificate in a file, and name it with ${names.ca} in ${setting} or with NODE_EXTRA_CA_CERTS`,
    );
  if (TIME.includes(code))
    return told(
      `The certificate of the server at ${setting} is expired or not valid yet`,
      "renew it, or correct the clock of this machine",
    );
  if (NAME.includes(code))
    return told(
      `The certificate of the server at ${setting} does not contain the host name`,
      `use a host name from the certificate in ${setting}, or issue a certificate for this name`,
    );
  if (NO_TLS.includes(code))
    return told(
      `The server at ${setting} does not use TLS on this port`,
      `use ${names.port}`,
    );
  return told(
    `The TLS connection to the server at ${setting} failed; it may require a client certificate, or not accept ours`,
    `check the server's log; ${names.own} in ${setting} names the client certificate and its key`,
  );
}

const isOfTls = (code: string): boolean =>
  [...UNKNOWN_AUTHORITY, ...TIME, ...NAME, ...NO_TLS].includes(code) ||
  /^ERR_(TLS|SSL|OSSL)_|^CERT_|_CERT_/.test(code);

/**
 * Servers that require TLS or a client certificate may close other connections without an error, like a server that is
 * still starting. This returns a hint for the log.
 */
export function hintOfTls(message: string, url: string, { on, own }: Names): string {
  if (!/ECONNRESET|socket closed|connection .* closed/i.test(message)) return "";
  return url.includes(on)
    ? `; if it requires a client certificate: ${own}`
    : `; if it requires TLS: ${on}`;
}

const DEEPEST = 6;

/** Codes of the error and its causes. MongoDB's driver hides them in its server descriptions. */
function codesOf(error: unknown, depth = 0): string[] {
  if (typeof error !== "object" || error === null || depth > DEEPEST) return [];
  const code = partOf(error, "code");
  const servers = partOf(partOf(error, "reason"), "servers");
  const hidden = servers instanceof Map ? [...servers.values()] : [];
  const own = typeof code === "string" ? [code] : [];
  return [
    ...own,
    ...[partOf(error, "cause"), partOf(error, "error"), ...hidden].flatMap((one) =>
      codesOf(one, depth + 1),
    ),
  ];
}
