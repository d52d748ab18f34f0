/**
 * A client for RabbitMQ's HTTP management API, which provides information that AMQP does not, such as the list of
 * bindings.
 */
import { SetupError } from "../util/errors/setup-error.ts";
import { parseAmqpUrls } from "../util/servers/server-urls.ts";

export interface ManagementUrls {
  /** The URL of the management API. If it contains no credentials, the credentials of `amqpUrl` are used. */
  readonly managementUrl: string;
  readonly amqpUrl: string;
}

export interface ManagementApi {
  readonly vhost: string;
  /**
   * Sends a GET request, and returns the parsed response.
   * @param columns the fields to return, separated by commas. By default, all fields are returned.
   */
  get<T>(path: readonly string[], columns?: string): Promise<T | undefined>;
  delete(path: readonly string[]): Promise<void>;
}

const TIMEOUT_MS = 10_000;

const parseFirstUrl = (amqpUrl: string): URL =>
  new URL(parseAmqpUrls(amqpUrl)[0] as string);

export const readVhost = ({ amqpUrl }: ManagementUrls): string =>
  decodeURIComponent(parseFirstUrl(amqpUrl).pathname.slice(1)) || "/";

/**
 * Sends a request to the management API, and returns the response's body.
 * @throws Error with a message such as "does not respond", which the caller appends to the name of the setting
 */
export async function request(
  { managementUrl, amqpUrl }: ManagementUrls,
  method: string,
  path: string,
  timeoutMs = TIMEOUT_MS,
): Promise<string> {
  const apiUrl = URL.parse(managementUrl);
  if (!apiUrl) throw new Error("is not a URL");
  const parsedAmqpUrl = parseFirstUrl(amqpUrl);
  if (parsedAmqpUrl.protocol === "amqps:" && apiUrl.protocol !== "https:")
    throw new Error("must use https, because AMQP_URL uses TLS");
  const { username, password } = apiUrl.username ? apiUrl : parsedAmqpUrl;
  const credentials = decodeURIComponent(`${username}:${password}`);
  const response = await fetch(
    `${apiUrl.origin}${apiUrl.pathname.replace(/\/$/, "")}/api/${path}`,
    {
      method,
      headers: { authorization: `Basic ${Buffer.from(credentials).toString("base64")}` },
      signal: AbortSignal.timeout(timeoutMs),
    },
  ).catch(() => {
    throw new Error("does not respond");
  });
  const text = await response.text();
  if (!response.ok) throw new Error(`responds with ${response.status}`);
  return text;
}

/**
 * Creates a client for RabbitMQ's management API.
 * @throws SetupError if a URL is missing. The client's methods also throw a SetupError if a request fails.
 */
export function openManagement(urls: ManagementUrls): ManagementApi {
  const fail = (problem: string): never => {
    throw new SetupError(
      `The option managementUrl ${problem}`,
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
