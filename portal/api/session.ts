/**
 * The user's session. The access token is kept in memory, and the refresh token is in a cookie that scripts can't read.
 */
import { createClient, type Tokens } from "../../clients/typescript/src/index.ts";
import { pause } from "./pause.ts";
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
/**
 * The `localStorage` key that marks a logout which the server has not confirmed yet. Its value is that of the session's
 * flag, so that a newer login can be told apart.
 */
const PENDING_LOGOUT_KEY = "residents.logout";
/** The `localStorage` key of the reason why the session has ended, which the login page of every tab shows. */
const END_REASON_KEY = "residents.ended";
const RENEWAL_MARGIN_MS = 30_000;
/** A refresh that hangs is aborted, because every request of every tab waits for it. */
const RENEWAL_TIMEOUT_MS = 20_000;
/** How long a logout waits for the server. */
export const LOGOUT_TIMEOUT_MS = 3_000;

export const REFRESH_COOKIE_HEADER = { "Refresh-Token-In": "cookie" } as const;

let cachedToken: { token: string; renewAt: number } | undefined;
let pendingRenewal: Promise<void> | undefined;

export const isLoggedIn = (): boolean => localStorage.getItem(SESSION_FLAG_KEY) !== null;

const hasPendingLogout = (): boolean => localStorage.getItem(PENDING_LOGOUT_KEY) !== null;
const hasNewerLogin = (): boolean =>
  isLoggedIn() &&
  localStorage.getItem(SESSION_FLAG_KEY) !== localStorage.getItem(PENDING_LOGOUT_KEY);

if (hasPendingLogout()) {
  if (!hasNewerLogin()) endSession();
} else if (
  !isLoggedIn() &&
  document.cookie.split("; ").includes(`${SESSION_FLAG_COOKIE}=1`)
)
  localStorage.setItem(SESSION_FLAG_KEY, String(Date.now()));

let lastTask: Promise<unknown> = Promise.resolve();

/**
 * Runs the requests that set the session's cookie one after the other, because each refresh token works only once.
 * Without HTTPS there are no Web Locks, so other tabs then don't wait.
 */
function withSessionLock<T>(work: () => Promise<T>): Promise<T> {
  if (navigator.locks)
    return navigator.locks.request(SESSION_FLAG_KEY, work) as Promise<T>;
  const task = lastTask.then(work);
  lastTask = task.catch(() => {});
  return task;
}

function storeAccessToken({ accessToken, expiresIn }: Tokens): void {
  localStorage.removeItem(END_REASON_KEY);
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

function deleteFlagCookie(): void {
  // biome-ignore lint/suspicious/noDocumentCookie: The Cookie Store API needs HTTPS and Safari 18.4.
  document.cookie = `${SESSION_FLAG_COOKIE}=; Max-Age=0; Path=/app`;
}

export const getEndReason = (): string | null =>
  isLoggedIn() ? null : localStorage.getItem(END_REASON_KEY);

/** @param reason what the login page explains. A logout needs none */
export function endSession(reason?: string | null): void {
  if (reason) localStorage.setItem(END_REASON_KEY, reason);
  else localStorage.removeItem(END_REASON_KEY);
  cachedToken = undefined;
  deleteFlagCookie();
  localStorage.removeItem(SESSION_FLAG_KEY);
  dispatchEvent(new Event("sessionchange"));
}

/**
 * Sends a request that ends the session. If its response is lost and the session is then gone, the login page explains
 * `reason`. A later successful refresh proves that the request has not arrived, and removes the reason.
 */
export async function sendLastRequest(
  reason: string,
  send: () => Promise<unknown>,
): Promise<void> {
  await getAccessToken();
  localStorage.setItem(END_REASON_KEY, reason);
  await send().catch((error: unknown) => {
    const isRejected =
      error instanceof ApiError && error.status >= 400 && error.status < 500;
    if (isRejected && isLoggedIn()) localStorage.removeItem(END_REASON_KEY);
    throw error;
  });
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
    pendingRenewal ??= withSessionLock(renew).finally(() => {
      pendingRenewal = undefined;
    });
    await pendingRenewal;
  }
  return cachedToken?.token;
}

const requestTokens = (signal: AbortSignal) =>
  createClient({ url: location.origin }).POST("/api/v1/auth/refresh", {
    headers: REFRESH_COOKIE_HEADER,
    body: { refreshToken: "" },
    signal,
  });

async function renew(): Promise<void> {
  const { data, error, response } = await requestTokens(
    AbortSignal.timeout(RENEWAL_TIMEOUT_MS),
  ).catch(() => Promise.reject(new ApiError(0)));
  // If the user has logged out in the meantime, the response has set the flag's cookie again, so it is deleted again.
  if (!isLoggedIn()) return endSession(getEndReason());
  if (data) return storeAccessToken(data);
  const failure = new ApiError(response.status, error);
  if (failure.status !== 401) throw failure;
  const reason =
    failure.code === "REFRESH_TOKEN_REUSED" ? "token_reused" : failure.problem.reason;
  endSession(String(reason ?? localStorage.getItem(END_REASON_KEY) ?? "unknown"));
}

/** Ends the session on the server. If that takes too long or fails, `retryLogout` sends the logout again. */
export function logOutOnServer(): Promise<unknown> {
  localStorage.setItem(PENDING_LOGOUT_KEY, localStorage.getItem(SESSION_FLAG_KEY) ?? "");
  return Promise.race([retryLogout(), pause(LOGOUT_TIMEOUT_MS)]);
}

/** Sends a logout that the server has not confirmed yet, if there is one. It never rejects. */
export async function retryLogout(): Promise<void> {
  if (hasPendingLogout()) await withSessionLock(sendPendingLogout);
}

/** Sends a login after a pending logout, whose late response would otherwise delete the new session's cookie. */
export function afterPendingLogout<T extends { response: Response }>(
  logIn: () => Promise<T>,
): Promise<T> {
  if (!hasPendingLogout()) return logIn();
  return withSessionLock(async () => {
    await sendPendingLogout();
    const result = await logIn();
    if (result.response.ok) localStorage.removeItem(PENDING_LOGOUT_KEY);
    return result;
  });
}

async function sendPendingLogout(): Promise<void> {
  if (!hasPendingLogout()) return;
  if (hasNewerLogin() || (await tryLogout().catch(() => false)))
    localStorage.removeItem(PENDING_LOGOUT_KEY);
}

/** Returns whether the cookie's session has ended. Only a refresh request can use the cookie, so that comes first. */
async function tryLogout(): Promise<boolean> {
  const signal = AbortSignal.timeout(5 * LOGOUT_TIMEOUT_MS);
  const { data, response } = await requestTokens(signal);
  deleteFlagCookie();
  if (!data) return response.status === 401;
  const headers = {
    ...REFRESH_COOKIE_HEADER,
    Authorization: `Bearer ${data.accessToken}`,
  };
  return (await fetch("/api/v1/auth/logout", { method: "POST", headers, signal })).ok;
}
