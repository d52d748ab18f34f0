/** RabbitMQ's management API for the vhost of events, with an administrator's login. */
import { messageOfError } from "#backbone/support";
import { serviceCommand } from "../installation/command-line.ts";
import { readRunFile } from "../installation/run-file.ts";
import { StartError } from "../terminal/say.ts";

const PATIENCE_MS = 60_000;
const SETTINGS_REMEDY =
  "set RABBITMQ_ROOT_URL to http(s)://administrator:password@host:15672, and EVENTS_VHOST to a vhost in which that user has all permissions";

export class Management {
  readonly vhost: string;
  readonly hostname: string;
  readonly #origin: string;
  readonly #authorization: string;

  /** @param login a URL with user and password */
  constructor(address: URL, login: URL, vhost: string) {
    const text = `${decodeURIComponent(login.username)}:${decodeURIComponent(login.password)}`;
    this.vhost = vhost;
    this.hostname = address.hostname;
    this.#origin = address.origin;
    this.#authorization = `Basic ${Buffer.from(text).toString("base64")}`;
  }

  /** @returns undefined if there is no such thing @throws StartError */
  async get<T>(path: readonly string[]): Promise<T | undefined> {
    const text = await this.#ask("GET", path);
    return text === undefined ? undefined : (JSON.parse(text) as T);
  }

  /** What is not there counts as deleted. @throws StartError */
  async delete(path: readonly string[]): Promise<void> {
    await this.#ask("DELETE", path);
  }

  /** @throws StartError */
  async write(method: "PUT" | "POST", path: readonly string[], body: object) {
    await this.#ask(method, path, body);
  }

  async #ask(method: string, path: readonly string[], body?: object) {
    const answer = await fetch(
      `${this.#origin}/api/${path.map(encodeURIComponent).join("/")}`,
      {
        method,
        headers: {
          authorization: this.#authorization,
          "content-type": "application/json",
        },
        signal: AbortSignal.timeout(PATIENCE_MS),
        ...(body && { body: JSON.stringify(body) }),
      },
    ).catch((error: Error) => {
      throw new StartError(
        `RabbitMQ's management API at ${this.#origin} does not answer (${messageOfError(error.cause ?? error)})`,
        `run \`${serviceCommand("start")}\`, or correct RABBITMQ_ROOT_URL`,
      );
    });
    const text = await answer.text();
    if (answer.ok) return text;
    if (answer.status === 404 && !body) return undefined;
    throw new StartError(
      `RabbitMQ refused ${method} ${path.join("/")}: ${answer.status} ${text}`,
      text.includes("inequivalent arg")
        ? "let that queue drain, delete it, and run this command again"
        : SETTINGS_REMEDY,
    );
  }
}

/** The broker of RABBITMQ_ROOT_URL, or that of `npm start`. @throws StartError */
export function managementOf(
  { RABBITMQ_ROOT_URL, EVENTS_VHOST }: NodeJS.ProcessEnv,
  dataDir: string,
  amqpUrl: URL | null,
): Management {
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
  return new Management(
    address,
    address.username ? address : (amqpUrl ?? address),
    vhost,
  );
}
