/** REST API client of the demo accounts. They have no special access. */
import { setTimeout as delay } from "node:timers/promises";

// biome-ignore lint/suspicious/noExplicitAny: any response of the API
type Json = any;
/** @param body sent as JSON; bytes are sent unchanged */
type Call = (method: string, path: string, body?: object) => Promise<Json>;

function client(url: string, token?: string): Call {
  return async (method, path, body) => {
    const isFile = Buffer.isBuffer(body);
    const response = await fetch(`${url}/api/v1${path}`, {
      method,
      headers: {
        ...(body && !isFile && { "content-type": "application/json" }),
        ...(token !== undefined && { authorization: `Bearer ${token}` }),
      },
      ...(body && { body: isFile ? new Uint8Array(body) : JSON.stringify(body) }),
      signal: AbortSignal.timeout(15_000),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
    return text === "" ? undefined : JSON.parse(text);
  };
}

export interface Account {
  id: string;
  call: Call;
}

export async function login(
  url: string,
  email: string,
  password: string,
): Promise<Account> {
  const { accessToken } = await client(url)("POST", "/auth/login", { email, password });
  const call = client(url, accessToken);
  return { id: (await call("GET", "/users/me")).id, call };
}

export async function register(
  url: string,
  root: Account,
  person: { email: string; displayName: string; password: string },
): Promise<Account> {
  const open = client(url);
  await open("POST", "/auth/register", person);
  const token = await mailedToken(root, person.email);
  await open("POST", "/auth/verify-email", { token });
  return login(url, person.email, person.password);
}

export async function acceptInvitation(
  url: string,
  root: Account,
  { email, ...account }: { email: string; displayName: string; password: string },
): Promise<Account> {
  const token = await mailedToken(root, email);
  await client(url)("POST", "/auth/accept-invitation", { token, ...account });
  return login(url, email, account.password);
}

async function mailedToken(root: Account, email: string): Promise<string> {
  return eventually(`An e-mail with a token for ${email}`, async () => {
    const { items } = await root.call(
      "GET",
      `/ops/deliveries?to=${encodeURIComponent(email)}`,
    );
    const token = /#token=(\S+)/.exec(items[0]?.text ?? "")?.[1];
    return token && decodeURIComponent(token);
  });
}

/** Repeats the request until it succeeds. @throws Error after `seconds` */
export async function eventually<T>(
  what: string,
  ask: () => Promise<T | undefined>,
  seconds = 10,
): Promise<T> {
  for (let tries = 0; tries < seconds * 10; tries++) {
    const answer = await ask();
    if (answer !== undefined) return answer;
    await delay(100);
  }
  throw new Error(`${what} has not come.`);
}
