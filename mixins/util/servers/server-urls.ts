/** Server URLs in the settings, with several hosts and TLS files. Error messages never contain the URL. */
import { MongoClient } from "mongodb";
import { messageOfError } from "../errors/failure.ts";
import { partOf } from "../values/part-of.ts";
import { namesOf } from "../values/tables.ts";
import { currentFile } from "./current-file.ts";
import { isDecodable } from "./web-address.ts";

/** Options for Node's `tls.connect`. They are updated when the files change. */
export interface TlsFiles {
  ca?: Buffer[];
  cert?: Buffer[];
  key?: Buffer[];
}

const NEXT_URL = /[,;]\s*(?=amqps?:\/\/)/;
const PARTS = /^(amqps?:\/\/)([^/?#]*)(.*)$/;
/** RabbitMQ's parameter names (rabbitmq.com/docs/uri-query-parameters). */
const FILES = { ca: "cacertfile", cert: "certfile", key: "keyfile" } as const;
/** MongoDB's parameter names. A client's certificate and key are in one file. */
const MONGO_FILES = {
  tlsCAFile: ["ca"],
  tlsCertificateKeyFile: ["cert", "key"],
  tlsCRLFile: ["crl"],
} as const;

/**
 * Returns one URL per host, in the order in which they are tried. Accepts MongoDB's notation,
 * `amqp://user:password@a,b:5673/vhost`, and complete URLs separated by commas.
 * @throws Error whose message completes "must be ..."
 */
export function amqpUrls(text: string): string[] {
  return text.split(NEXT_URL).flatMap((one) => {
    const [, scheme, authority = "", rest = ""] = PARTS.exec(one.trim()) ?? [];
    if (!scheme) throw new Error("a URL that begins with amqp:// or amqps://");
    const hostsAt = authority.lastIndexOf("@") + 1;
    const login = authority.slice(0, hostsAt);
    const hosts = authority.slice(hostsAt).split(",");
    return hosts.map((host) => checked(`${scheme}${login}${host.trim()}${rest}`));
  });
}

function checked(url: string): string {
  const { hostname, username, password, pathname } = URL.parse(url) ?? {};
  if (!hostname || !isDecodable(`${username}${password}${pathname}`))
    throw new Error(
      "amqp[s]://user:password@host:port/vhost with several hosts separated by commas; encode special characters in user, password and vhost as %xx",
    );
  return url;
}

/** @throws Error whose message completes "must be ..." */
export function tlsFilesOf(url: string): TlsFiles {
  const { searchParams } = new URL(url);
  const files: TlsFiles = {};
  for (const option of namesOf(FILES)) {
    const name = FILES[option];
    const path = searchParams.get(name);
    if (path !== null) files[option] = read(path, name);
  }
  return files;
}

function read(path: string, name: string): Buffer[] {
  try {
    return currentFile(path);
  } catch (error) {
    throw new Error(`a URL whose ${name} is a readable file (${partOf(error, "code")})`);
  }
}

/** @returns the problem, as the end of "must be ...", or undefined */
export function amqpFault(text: string): string | undefined {
  try {
    for (const url of amqpUrls(text)) tlsFilesOf(url);
    return undefined;
  } catch (error) {
    return messageOfError(error);
  }
}

/**
 * The driver itself would read the files only once.
 * @throws like `tlsFilesOf`
 */
export function mongoFilesOf(url: string): TlsFiles & { crl?: Buffer[] } {
  const { options } = new MongoClient(url);
  const found = namesOf(MONGO_FILES).flatMap((name) => {
    const path = options[name];
    if (path === undefined) return [];
    const content = read(path, name);
    return MONGO_FILES[name].map((option) => [option, content]);
  });
  return Object.fromEntries(found);
}

/** Parses the URL with the driver, without connecting. @returns like `amqpFault` */
export function mongoFault(url: string): string | undefined {
  try {
    mongoFilesOf(url);
    return undefined;
  } catch (error) {
    const message = messageOfError(error);
    return partOf(error, "name") === "Error"
      ? message
      : `a MongoDB connection string (${message})`;
  }
}

const LOOPBACK = /^(localhost|127(\.\d+){3}|\[?::1\]?)$/i;

/** Whether the URL connects to another machine without TLS. Expects a valid URL. */
export const plainAmqp = (text: string): boolean =>
  amqpUrls(text)
    .map((url) => new URL(url))
    .some(({ protocol, hostname }) => protocol === "amqp:" && !LOOPBACK.test(hostname));

/** Like `plainAmqp`. Hosts found through a DNS record count as other machines. */
export function plainMongo(url: string): boolean {
  const { tls, srvHost, hosts } = new MongoClient(url).options;
  if (tls) return false;
  return (
    srvHost !== undefined || hosts.some(({ host = "localhost" }) => !LOOPBACK.test(host))
  );
}
