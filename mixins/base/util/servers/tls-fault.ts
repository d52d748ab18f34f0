/** Turns TLS errors into a reason and a remedy for the operator, because retrying the connection can't fix them. */
import { getField } from "../values/get-field.ts";

export interface TlsFault {
  reason: string;
  remedy: string;
}

/** How TLS is configured in one kind of URL (AMQP or MongoDB). The remedies quote these texts. */
interface TlsSyntax {
  /** The part of a URL that turns TLS on. */
  on: string;
  ca: string;
  /** The parameters that name the client's own certificate and key. */
  own: string;
  port: string;
}
export const AMQP_TLS: TlsSyntax = {
  on: "amqps://",
  ca: "?cacertfile=/path/to/ca.pem",
  own: "?certfile=...&keyfile=...",
  port: "amqp:// or the broker's TLS port (5671)",
};
export const MONGO_TLS: TlsSyntax = {
  on: "tls=true",
  ca: "tlsCAFile=/path/to/ca.pem",
  own: "tlsCertificateKeyFile=/path/to/both.pem",
  port: "a server with TLS, or remove tls=true",
};

const UNKNOWN_AUTHORITY_CODES = [
  "SELF_SIGNED_CERT_IN_CHAIN",
  "DEPTH_ZERO_SELF_SIGNED_CERT",
  "UNABLE_TO_GET_ISSUER_CERT",
  "UNABLE_TO_GET_ISSUER_CERT_LOCALLY",
  "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
  "CERT_UNTRUSTED",
  "INVALID_CA",
];
const VALIDITY_CODES = ["CERT_HAS_EXPIRED", "CERT_NOT_YET_VALID"];
const HOST_NAME_CODES = ["ERR_TLS_CERT_ALTNAME_INVALID", "HOSTNAME_MISMATCH"];
const NO_TLS_CODES = [
  "ERR_SSL_WRONG_VERSION_NUMBER",
  "ERR_SSL_PACKET_LENGTH_TOO_LONG",
  "EPROTO",
];

/**
 * Returns the reason and the remedy for a TLS error, or undefined for any other error.
 * @param setting the name of the setting that has the server's URL
 */
export function explainTlsError(
  error: unknown,
  setting: string,
  syntax: TlsSyntax,
): TlsFault | undefined {
  const code = collectErrorCodes(error).find(isTlsCode);
  if (code === undefined) return undefined;
  const buildFault = (reason: string, remedy: string): TlsFault => ({
    reason: `${reason} (${code})`,
    remedy,
  });
  if (UNKNOWN_AUTHORITY_CODES.includes(code))
    return buildFault(
      `The certificate of the server at ${setting} was issued by an unknown authority`,
      `store the authority's certificate in a file, and name it with ${syntax.ca} in ${setting} or with NODE_EXTRA_CA_CERTS`,
    );
  if (VALIDITY_CODES.includes(code))
    return buildFault(
      `The certificate of the server at ${setting} is expired or not valid yet`,
      "renew it, or correct the clock of this machine",
    );
  if (HOST_NAME_CODES.includes(code))
    return buildFault(
      `The certificate of the server at ${setting} does not contain the host name`,
      `use a host name from the certificate in ${setting}, or issue a certificate for this name`,
    );
  if (NO_TLS_CODES.includes(code))
    return buildFault(
      `The server at ${setting} does not use TLS on this port`,
      `use ${syntax.port}`,
    );
  return buildFault(
    `The TLS connection to the server at ${setting} failed; it may require a client certificate, or not accept ours`,
    `check the server's log; ${syntax.own} in ${setting} names the client certificate and its key`,
  );
}

export const isTlsCode = (code: string): boolean =>
  [
    ...UNKNOWN_AUTHORITY_CODES,
    ...VALIDITY_CODES,
    ...HOST_NAME_CODES,
    ...NO_TLS_CODES,
  ].includes(code) || /^ERR_(TLS|SSL|OSSL)_|^CERT_|_CERT_/.test(code);

/**
 * Returns a hint to append to the log message about a closed connection, or an empty string for other messages. A
 * server that requires TLS or a client certificate may simply close the connection, which looks the same as a server
 * that is still starting.
 */
export function buildTlsHint(
  message: string,
  url: string,
  { on: enableTls, own: clientCertificate }: TlsSyntax,
): string {
  if (!/ECONNRESET|socket closed|connection .* closed/i.test(message)) return "";
  return url.includes(enableTls)
    ? `; if it requires a client certificate: ${clientCertificate}`
    : `; if it requires TLS: ${enableTls}`;
}

const MAX_CAUSE_DEPTH = 6;

/**
 * Returns the codes of an error and of its nested causes. It also searches the server descriptions, in which MongoDB's
 * driver keeps the errors of failed connections.
 */
function collectErrorCodes(error: unknown, depth = 0): string[] {
  if (typeof error !== "object" || error === null || depth > MAX_CAUSE_DEPTH) return [];
  const code = getField(error, "code");
  const servers = getField(getField(error, "reason"), "servers");
  const serverDescriptions = servers instanceof Map ? [...servers.values()] : [];
  const ownCodes = typeof code === "string" ? [code] : [];
  return [
    ...ownCodes,
    ...[
      getField(error, "cause"),
      getField(error, "error"),
      ...serverDescriptions,
    ].flatMap((nested) => collectErrorCodes(nested, depth + 1)),
  ];
}
