/**
 * Stores the login's tokens in `localStorage`, so that all tabs share them until logout. The page's content security
 * policy blocks scripts from other sites, which could otherwise read the tokens.
 */

/**
 * The tokens of a login. `isObserver` is true if the user has read-only access.
 * @typedef {{ accessToken: string, refreshToken: string, isObserver?: boolean }} Tokens
 */
const STORAGE_KEY = "residents.console.session";

/**
 * The end of this tab's queue of tasks. It is the fallback if the browser offers no Web Locks, as on plain HTTP outside
 * localhost. Other tabs then don't wait.
 */
let lastTask = Promise.resolve();

export const session = {
  /** @returns {Tokens | undefined} */
  get tokens() {
    return JSON.parse(localStorage.getItem(STORAGE_KEY) ?? "null") ?? undefined;
  },
  set tokens(tokens) {
    if (tokens) localStorage.setItem(STORAGE_KEY, JSON.stringify(tokens));
    else localStorage.removeItem(STORAGE_KEY);
  },
  /**
   * Runs `work` under a lock that all tabs share. Renewing the tokens needs it, because a refresh token can be used
   * only once.
   * @param {() => Promise<void>} work
   */
  alone(work) {
    if (navigator.locks) return navigator.locks.request(STORAGE_KEY, work);
    const task = lastTask.then(work);
    lastTask = task.catch(() => {});
    return task;
  },
  /**
   * Registers a listener that is called when another tab changes the tokens, for example by logging in or out.
   * @param {() => void} listener
   */
  onChange(listener) {
    addEventListener("storage", ({ key }) => key === STORAGE_KEY && listener());
  },
};
