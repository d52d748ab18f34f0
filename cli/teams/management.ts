/**
 * A client for RabbitMQ's management API. It logs in as an administrator, and works on the vhost that carries the
 * events.
 */
import { messageOfError } from "#backbone/support";
import { serviceCommand } from "../installation/command-line.ts";
import { readRunFile } from "../installation/run-file.ts";
import { StartError } from "../terminal/say.ts";

const REQUEST_TIMEOUT_MS = 60_000;
const SETTINGS_REMEDY =
  "set RABBITMQ_ROOT_URL to http(s)://administrator:password@host:15672, and EVENTS_VHOST to a vhost in which that user has all permissions";

export class ManagementClient {
  readonly vhost: string;
  readonly hostname: string;
  readonly #origin: string;
  readonly #authorization: string;

  /** The user name and password are taken from the URL `login`, and the API's host from `address`. */
  constructor(address: URL, login: URL, vhost: string) {
    const credentials = `${decodeURIComponent(login.username)}:${decodeURIComponent(login.password)}`;
    this.vhost = vhost;
    this.hostname = address.hostname;
    this.#origin = address.origin;
    this.#authorization = `Basic ${Buffer.from(credentials).toString("base64")}`;
  }

  /**
   * Returns the resource at `path`, or undefined if it does not exist.
   * @throws StartError if the API can't be reached or rejects the request
   */
  async get<T>(path: readonly string[]): Promise<T | undefined> {
    const text = await this.#request("GET", path);
    return text === undefined ? undefined : (JSON.parse(text) as T);
  }

  /**
   * Deletes the resource at `path`. A resource that does not exist is not an error.
   * @throws StartError if the API can't be reached or rejects the request
   */
  async delete(path: readonly string[]): Promise<void> {
    await this.#request("DELETE", path);
  }

  /**
   * Creates or updates the resource at `path`.
   * @throws StartError if the API can't be reached or rejects the request
   */
  async write(method: "PUT" | "POST", path: readonly string[], body: object) {
    await this.#request(method, path, body);
  }

  async #request(method: string, path: readonly string[], body?: object) {
    const response = await fetch(
      `${this.#origin}/api/${path.map(encodeURIComponent).join("/")}`,
      {
        method,
        headers: {
          authorization: this.#authorization,
          "content-type": "application/json",
        },
        signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
        ...(body && { body: JSON.stringify(body) }),
      },
    ).catch((error: Error) => {
      throw new StartError(
        `RabbitMQ's management API at ${this.#origin} does not answer (${messageOfError(error.cause ?? error)})`,
        `run \`${serviceCommand("start")}\`, or correct RABBITMQ_ROOT_URL`,
      );
    });
    const text = await response.text();
    if (response.ok) return text;
    if (response.status === 404 && !body) return undefined;
    throw new StartError(
      `RabbitMQ refused ${method} ${path.join("/")}: ${response.status} ${text}`,
      text.includes("inequivalent arg")
        ? "let that queue drain, delete it, and run this command again"
        : SETTINGS_REMEDY,
    );
  }
}

/**
 * Creates a client for the RabbitMQ server in RABBITMQ_ROOT_URL, or else for the server that `npm start` runs.
 * @throws StartError if neither is known
 */
export function createManagementClient(
  { RABBITMQ_ROOT_URL, EVENTS_VHOST }: NodeJS.ProcessEnv,
  dataDir: string,
  amqpUrl: URL | null,
): ManagementClient {
  const vhost =
    EVENTS_VHOST ||
    (amqpUrl ? decodeURIComponent(amqpUrl.pathname.slice(1)) || "/" : "events");
  const address = URL.parse(
    RABBITMQ_ROOT_URL || readRunFile(dataDir)?.managementUrl || "",
  );
  if (!address?.protocol.startsWith("http"))
    throw new StartError(
      "no management API of RabbitMQ is known",
      `run \`${serviceCommand("start")}\`, or ${SETTINGS_REMEDY}`,
    );
  return new ManagementClient(
    address,
    address.username ? address : (amqpUrl ?? address),
    vhost,
  );
}
