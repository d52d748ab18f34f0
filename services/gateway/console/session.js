/**
 * The console's login. The refresh token is in a cookie that scripts can't read, and the access token is kept in memory.
 * `localStorage` holds only the role, so that all tabs know of a login until the logout.
 */

const STORAGE_KEY = "residents.console.role";
const PENDING_LOGOUT_KEY = "residents.console.logout";

/**
 * The end of this tab's queue of tasks. It is the fallback if the browser offers no Web Locks, as on plain HTTP outside
 * localhost. Other tabs then don't wait.
 */
let lastTask = Promise.resolve();

export const session = {
  /** @type {string | undefined} */
  accessToken: undefined,
  /** The role of the user, `admin` or `observer`. It is null if nobody is logged in. */
  get role() {
    return localStorage.getItem(STORAGE_KEY);
  },
  set role(role) {
    if (role) localStorage.setItem(STORAGE_KEY, role);
    else localStorage.removeItem(STORAGE_KEY);
  },
  /** Whether the user has logged out, but the server has not confirmed that yet. */
  get hasPendingLogout() {
    return localStorage.getItem(PENDING_LOGOUT_KEY) !== null;
  },
  set hasPendingLogout(isPending) {
    if (isPending) localStorage.setItem(PENDING_LOGOUT_KEY, "1");
    else localStorage.removeItem(PENDING_LOGOUT_KEY);
  },
  end() {
    session.accessToken = undefined;
    session.role = null;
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
   * Registers a listener that is called when another tab logs in or out.
   * @param {() => void} listener
   */
  onChange(listener) {
    addEventListener("storage", ({ key }) => {
      if (key !== STORAGE_KEY) return;
      session.accessToken = undefined;
      listener();
    });
  },
};
