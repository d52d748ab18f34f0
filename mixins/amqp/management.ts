/** RabbitMQ's management API, for what AMQP can't tell. */
import { SetupError } from "../util/errors/setup-error.ts";
import { amqpUrls } from "../util/servers/server-urls.ts";

export interface ManagementUrls {
  /** Without a login of its own, that of `amqpUrl` is used. */
  readonly managementUrl: string;
  readonly amqpUrl: string;
}

export interface ManagementApi {
  readonly vhost: string;
  /** @param columns only these fields, separated by commas */
  get<T>(path: readonly string[], columns?: string): Promise<T | undefined>;
  delete(path: readonly string[]): Promise<void>;
}

const TIMEOUT_MS = 10_000;

const parseFirst = (amqpUrl: string): URL => new URL(amqpUrls(amqpUrl)[0] as string);

export const readVhost = ({ amqpUrl }: ManagementUrls): string =>
  decodeURIComponent(parseFirst(amqpUrl).pathname.slice(1)) || "/";

/** @throws Error whose message continues the name of the setting */
export async function request(
  { managementUrl, amqpUrl }: ManagementUrls,
  method: string,
  path: string,
  timeoutMs = TIMEOUT_MS,
): Promise<string> {
  const api = URL.parse(managementUrl);
  if (!api) throw new Error("is not a URL");
  const amqp = parseFirst(amqpUrl);
  if (amqp.protocol === "amqps:" && api.protocol !== "https:")
    throw new Error("must use https, because AMQP_URL uses TLS");
  const { username, password } = api.username ? api : amqp;
  const login = decodeURIComponent(`${username}:${password}`);
  const response = await fetch(
    `${api.origin}${api.pathname.replace(/\/$/, "")}/api/${path}`,
    {
      method,
      headers: { authorization: `Basic ${Buffer.from(login).toString("base64")}` },
      signal: AbortSignal.timeout(timeoutMs),
    },
  ).catch(() => {
    throw new Error("does not respond");
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`responds with ${response.status}`);
  return text;
}

/** It and its methods throw SetupError. */
export function openManagement(urls: ManagementUrls): ManagementApi {
  const fail = (fault: string): never => {
    throw new SetupError(
      `The option managementUrl ${fault}`,
      "give backbone() the management API of RabbitMQ, such as http://user:password@localhost:15672",
    );
  };
  if (!urls.managementUrl) fail("is missing, and AMQP can't list bindings");
  if (!urls.amqpUrl) fail("needs amqpUrl");
  const send = (method: string, path: readonly string[], query = ""): Promise<string> =>
    request(urls, method, path.map(encodeURIComponent).join("/") + query).catch(
      (error: Error) => fail(error.message),
    );
  return {
    vhost: readVhost(urls),
    get: async (path, columns) =>
      JSON.parse(await send("GET", path, columns && `?columns=${columns}`)),
    delete: async (path) => void (await send("DELETE", path)),
  };
}
