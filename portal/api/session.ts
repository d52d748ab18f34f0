/** The login. The access token lives in memory; the refresh token is a cookie that scripts can't read. */
import { createClient, type Tokens } from "../../clients/typescript/src/index.ts";
import { ApiError } from "./problem.ts";

/** No secret: it saves a request without a login, and tells other tabs of a logout. */
const MARK = "residents.session";
const EARLY_MS = 30_000;

export const IN_COOKIE = { "Refresh-Token-In": "cookie" } as const;

let access: { token: string; until: number } | undefined;
let renewing: Promise<void> | undefined;

export const isLoggedIn = (): boolean => localStorage.getItem(MARK) !== null;

function keep({ accessToken, expiresIn }: Tokens): void {
  const ms = expiresIn * 1000;
  access = { token: accessToken, until: Date.now() + Math.max(ms - EARLY_MS, ms / 2) };
}

export function beginSession(tokens: Tokens): void {
  keep(tokens);
  localStorage.setItem(MARK, String(Date.now()));
  dispatchEvent(new Event("sessionchange"));
}

export function endSession(): void {
  access = undefined;
  localStorage.removeItem(MARK);
  dispatchEvent(new Event("sessionchange"));
}

addEventListener("storage", ({ key }) => {
  if (key !== MARK) return;
  access = undefined;
  dispatchEvent(new Event("sessionchange"));
});

/** undefined: nobody is logged in. @param refused a token that the server no longer takes @throws ApiError */
export async function accessToken(refused?: string): Promise<string | undefined> {
  if (!isLoggedIn()) return undefined;
  if (!access || access.until < Date.now() || access.token === refused) {
    // Tabs take turns, because a refresh token can be used once. Plain http has no locks.
    renewing ??= (navigator.locks?.request(MARK, renew) ?? renew()).finally(() => {
      renewing = undefined;
    });
    await renewing;
  }
  return access?.token;
}

async function renew(): Promise<void> {
  const { data, error, response } = await createClient({ url: location.origin })
    .POST("/api/v1/auth/refresh", { headers: IN_COOKIE, body: { refreshToken: "" } })
    .catch(() => Promise.reject(new ApiError(0)));
  if (data) keep(data);
  else if (response.status === 401) endSession();
  else throw new ApiError(response.status, error);
}
