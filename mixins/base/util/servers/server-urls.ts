/**
 * Parses and validates the URLs of RabbitMQ and MongoDB, which can name several hosts and TLS files. The error messages
 * don't quote the URL, because it contains a password.
 */
import { MongoClient } from "mongodb";
import { messageOfError } from "../errors/failure.ts";
import { getField } from "../values/get-field.ts";
import { typedKeys } from "../values/records.ts";
import { readWatchedFile } from "./watched-file.ts";
import { isDecodable } from "./web-address.ts";

/** The contents of TLS files, as options for Node's `tls.connect`. The arrays are updated when the files change. */
export interface TlsFiles {
  ca?: Buffer[];
  cert?: Buffer[];
  key?: Buffer[];
}

const URL_SEPARATOR = /[,;]\s*(?=amqps?:\/\/)/;
const URL_PARTS = /^(amqps?:\/\/)([^/?#]*)(.*)$/;
/** The query parameter of an AMQP URL for each of Node's TLS options (see rabbitmq.com/docs/uri-query-parameters). */
const AMQP_FILE_PARAMS = { ca: "cacertfile", cert: "certfile", key: "keyfile" } as const;
/**
 * The parameters of a MongoDB URL that name TLS files, each with the TLS options of Node that it sets. The client's
 * certificate and key share one file.
 */
const MONGO_FILE_PARAMS = {
  tlsCAFile: ["ca"],
  tlsCertificateKeyFile: ["cert", "key"],
  tlsCRLFile: ["crl"],
} as const;

/**
 * Returns one URL for each RabbitMQ host, in the order in which the hosts are tried. It accepts several hosts in one
 * URL, as in `amqp://user:password@a,b:5673/vhost`, or several complete URLs separated by commas.
 * @throws Error if a URL is invalid. Its message continues the sentence "The setting must be …".
 */
export function parseAmqpUrls(text: string): string[] {
  return text.split(URL_SEPARATOR).flatMap((url) => {
    const [, scheme, authority = "", rest = ""] = URL_PARTS.exec(url.trim()) ?? [];
    if (!scheme) throw new Error("a URL that begins with amqp:// or amqps://");
    const hostsStart = authority.lastIndexOf("@") + 1;
    const credentials = authority.slice(0, hostsStart);
    const hosts = authority.slice(hostsStart).split(",");
    return hosts.map((host) =>
      validateUrl(`${scheme}${credentials}${host.trim()}${rest}`),
    );
  });
}

function validateUrl(url: string): string {
  const { hostname, username, password, pathname } = URL.parse(url) ?? {};
  if (!hostname || !isDecodable(`${username}${password}${pathname}`))
    throw new Error(
      "amqp[s]://user:password@host:port/vhost with several hosts separated by commas; encode special characters in user, password and vhost as %xx",
    );
  return url;
}

/**
 * Reads the TLS files that an AMQP URL names in its query parameters.
 * @throws Error if a file can't be read. Its message continues the sentence "The setting must be …".
 */
export function loadAmqpTlsFiles(url: string): TlsFiles {
  const { searchParams } = new URL(url);
  const files: TlsFiles = {};
  for (const option of typedKeys(AMQP_FILE_PARAMS)) {
    const name = AMQP_FILE_PARAMS[option];
    const path = searchParams.get(name);
    if (path !== null) files[option] = readTlsFile(path, name);
  }
  return files;
}

function readTlsFile(path: string, name: string): Buffer[] {
  try {
    return readWatchedFile(path);
  } catch (error) {
    throw new Error(
      `a URL whose ${name} is a readable file (${getField(error, "code")})`,
    );
  }
}

/**
 * Checks AMQP URLs and their TLS files. Returns undefined if they are valid, and otherwise a text that continues the
 * sentence "The setting must be …".
 */
export function checkAmqpUrl(text: string): string | undefined {
  try {
    for (const url of parseAmqpUrls(text)) loadAmqpTlsFiles(url);
    return undefined;
  } catch (error) {
    return messageOfError(error);
  }
}

/**
 * Reads the TLS files that a MongoDB URL names, and keeps their contents up to date. The driver itself would read them
 * only once.
 * @throws if the URL is invalid, or a file can't be read
 */
export function loadMongoTlsFiles(url: string): TlsFiles & { crl?: Buffer[] } {
  const { options } = new MongoClient(url);
  const entries = typedKeys(MONGO_FILE_PARAMS).flatMap((name) => {
    const path = options[name];
    if (path === undefined) return [];
    const content = readTlsFile(path, name);
    return MONGO_FILE_PARAMS[name].map((option) => [option, content]);
  });
  return Object.fromEntries(entries);
}

/**
 * Checks a MongoDB URL and its TLS files, without connecting. Returns undefined if they are valid, and otherwise a text
 * that continues the sentence "The setting must be …".
 */
export function checkMongoUrl(url: string): string | undefined {
  try {
    loadMongoTlsFiles(url);
    return undefined;
  } catch (error) {
    const message = messageOfError(error);
    return getField(error, "name") === "Error"
      ? message
      : `a MongoDB connection string (${message})`;
  }
}

const LOOPBACK = /^(localhost|127(\.\d+){3}|\[?::1\]?)$/i;

/** Returns whether any of the AMQP URLs connects to another machine without TLS. The URLs must be valid. */
export const isRemotePlainAmqp = (text: string): boolean =>
  parseAmqpUrls(text)
    .map((url) => new URL(url))
    .some(({ protocol, hostname }) => protocol === "amqp:" && !LOOPBACK.test(hostname));

/**
 * Returns whether a MongoDB URL connects to another machine without TLS. Hosts that come from a DNS record
 * (`mongodb+srv`) count as other machines.
 */
export function isRemotePlainMongo(url: string): boolean {
  const { tls, srvHost, hosts } = new MongoClient(url).options;
  if (tls) return false;
  return (
    srvHost !== undefined || hosts.some(({ host = "localhost" }) => !LOOPBACK.test(host))
  );
}
