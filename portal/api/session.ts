/**
 * The user's session. The access token is kept in memory, and the refresh token is in a cookie that scripts can't read.
 */
import { createClient, type Tokens } from "../../clients/typescript/src/index.ts";
import { ApiError } from "./problem.ts";

/**
 * The `localStorage` key of a flag that says that somebody is logged in. The flag holds no secret. It avoids a needless
 * refresh request when nobody is logged in, and its removal tells other tabs about a logout.
 */
const SESSION_FLAG_KEY = "residents.session";
/**
 * The same flag as a cookie, which the server sets together with the refresh token. Safari deletes `localStorage` after
 * seven days without a visit, but keeps the server's cookies.
 */
const SESSION_FLAG_COOKIE = "residents_logged_in";
const RENEWAL_MARGIN_MS = 30_000;

export const REFRESH_COOKIE_HEADER = { "Refresh-Token-In": "cookie" } as const;

let cachedToken: { token: string; renewAt: number } | undefined;
let pendingRenewal: Promise<void> | undefined;

export const isLoggedIn = (): boolean => localStorage.getItem(SESSION_FLAG_KEY) !== null;

if (!isLoggedIn() && document.cookie.split("; ").includes(`${SESSION_FLAG_COOKIE}=1`))
  localStorage.setItem(SESSION_FLAG_KEY, String(Date.now()));

function storeAccessToken({ accessToken, expiresIn }: Tokens): void {
  const ms = expiresIn * 1000;
  cachedToken = {
    token: accessToken,
    renewAt: Date.now() + Math.max(ms - RENEWAL_MARGIN_MS, ms / 2),
  };
}

export function beginSession(tokens: Tokens): void {
  storeAccessToken(tokens);
  localStorage.setItem(SESSION_FLAG_KEY, String(Date.now()));
  dispatchEvent(new Event("sessionchange"));
}

export function endSession(): void {
  cachedToken = undefined;
  // biome-ignore lint/suspicious/noDocumentCookie: The Cookie Store API needs HTTPS and Safari 18.4.
  document.cookie = `${SESSION_FLAG_COOKIE}=; Max-Age=0; Path=/app`;
  localStorage.removeItem(SESSION_FLAG_KEY);
  dispatchEvent(new Event("sessionchange"));
}

addEventListener("storage", ({ key }) => {
  if (key !== SESSION_FLAG_KEY) return;
  cachedToken = undefined;
  dispatchEvent(new Event("sessionchange"));
});

/**
 * Returns the access token, which is renewed first if necessary. Returns undefined if nobody is logged in.
 * @param rejectedToken a token that the server has rejected, and that must therefore be renewed
 * @throws ApiError if the renewal fails
 */
export async function getAccessToken(
  rejectedToken?: string,
): Promise<string | undefined> {
  if (!isLoggedIn()) return undefined;
  if (
    !cachedToken ||
    cachedToken.renewAt < Date.now() ||
    cachedToken.token === rejectedToken
  ) {
    // A Web Lock makes the tabs renew one after the other, because each refresh token works only once. Without HTTPS
    // there are no Web Locks, so we renew without the lock.
    pendingRenewal ??= (
      navigator.locks?.request(SESSION_FLAG_KEY, renew) ?? renew()
    ).finally(() => {
      pendingRenewal = undefined;
    });
    await pendingRenewal;
  }
  return cachedToken?.token;
}

async function renew(): Promise<void> {
  const { data, error, response } = await createClient({ url: location.origin })
    .POST("/api/v1/auth/refresh", {
      headers: REFRESH_COOKIE_HEADER,
      body: { refreshToken: "" },
    })
    .catch(() => Promise.reject(new ApiError(0)));
  // If the user has logged out in the meantime, the response has set the flag's cookie again, so it is deleted again.
  if (response.status === 401 || !isLoggedIn()) endSession();
  else if (data) storeAccessToken(data);
  else throw new ApiError(response.status, error);
}
