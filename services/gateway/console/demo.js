/**
 * The console's features that exist only in the demo of `npm start`: a login without a password, and an event that
 * fails on purpose.
 */
import {
  api,
  command,
  isLoggedIn,
  logIn,
  logOut,
  mayChange,
  toQueryString,
} from "./api.js";
import { html, nothing } from "./lit-html.js";

/** The service whose handler fails on the demo's event, because it can't find the account that it should welcome. */
const CONSUMER = "notifications";

/**
 * The demo's accounts. The server gives them only to a browser on the developer's own machine, so the list is usually
 * empty.
 * @type {{ role: string, email: string, password: string }[]}
 */
const logins = await fetch("/app/demo.json")
  .then((response) => (response.ok ? response.json() : []))
  .catch(() => []);
const [observer, admin, resident] = ["observer", "admin", "resident"].map((role) =>
  logins.find((login) => login.role === role),
);

export async function logInToDemo() {
  // The browser may still hold a login from an earlier demo on this address. This request fails and clears it if it
  // is invalid.
  if (isLoggedIn()) await api("GET", "/users/me").catch(() => {});
  if (observer && !isLoggedIn()) await logIn(observer.email, observer.password);
}

/**
 * Publishes a test event with a mistyped e-mail address, on which its handler fails, and opens the event's page.
 * @type {import("./shell.js").View}
 */
async function sendFailingEvent() {
  if (admin && !mayChange()) {
    await logOut();
    await logIn(admin.email, admin.password);
  }
  const mistypedEmail = resident?.email.replace(/\.com$/, ".con");
  const { eventId } = await command("/ops/checkups", { greet: mistypedEmail });
  // Replaces the history entry, so that a reload or the back button does not publish another event.
  location.replace(`#/events/${eventId}`);
  return html`<p class="hint">Sent.</p>`;
}

/** @type {import("./shell.js").Place[]} */
export const DEMO_PLACES =
  admin && resident
    ? [{ path: "/failing-event", title: "Send a failing event", view: sendFailingEvent }]
    : [];

/**
 * Describes the notifications that an event has caused, according to the event log.
 * @param {any} eventHistory
 */
async function describeEffects({ eventId, correlationId }) {
  const query = toQueryString({ correlationId, eventType: "notification.sent" });
  const { items } = await api("GET", `/ops/events${query}`);
  const effects = items.filter(
    (/** @type {any} */ event) => event.causationId === eventId,
  );
  if (effects.length === 0) return html`The event log has no effect of it yet.`;
  return html`Its effect: <a href="#/events/${effects[0].eventId}">${effects.length} notification${effects.length > 1 ? "s" : ""}</a>,
    which <strong>Resident</strong> sees in the <a href="/app/">portal</a>.`;
}

/**
 * Describes the current state of the demo's failing event, and what the user should do next.
 * @param {any} eventHistory
 * @param {boolean} isDeadLetterPage true if the text is shown on the dead letter's page
 */
async function describeState(eventHistory, isDeadLetterPage) {
  const { state, failures, deadLetter } = eventHistory.consumers.find(
    (/** @type {any} */ consumer) => consumer.service === CONSUMER,
  );
  const deadLetterLink = html`<a href="#/dead-letters/${encodeURIComponent(deadLetter?.id)}">the dead letter</a>`;
  const historyLink = html`<a href="#/events/${eventHistory.eventId}">its history</a>`;
  switch (state) {
    case "dead":
      return html`<strong>All five retries have failed, and nothing is lost.</strong>
        ${isDeadLetterPage ? "Change" : html`Open ${deadLetterLink}, change`} the address in the payload to <code>${resident?.email}</code>,
        press <strong>Save the change</strong>, and then <strong>Replay</strong>.`;
    case "replaying":
      return html`<strong>It has been replayed.</strong> If the address is still wrong, it is retried five times again.`;
    case "done":
      return html`<strong>Handled once, after ${failures.length} failed attempts.</strong>
        ${isDeadLetterPage ? html`See its effect in ${historyLink}.` : await describeEffects(eventHistory)}`;
    case "discarded":
      return html`<strong>It has been discarded.</strong> Restore ${deadLetterLink} to go on.`;
    default:
      return html`<strong>This event greets a mistyped address, so its handler throws.</strong>
        It is retried at once, and after 1, 2, 4 and 8 s.`;
  }
}

/**
 * Renders the instructions for the demo's failing event. Renders nothing for any other event.
 * @param {any} eventHistory
 */
export async function renderDemoGuide(eventHistory, isDeadLetterPage = false) {
  if (
    !resident ||
    eventHistory.eventType !== "checkup.started" ||
    !eventHistory.payload?.greet
  )
    return nothing;
  return html`<p class="tile" role="status">${await describeState(eventHistory, isDeadLetterPage)}</p>`;
}

/**
 * Returns the dead letter's page with the instructions for the demo's failing event above it.
 * @param {import("./shell.js").Place} place
 * @returns {import("./shell.js").Place}
 */
export const withDemoGuide = (place) => ({
  ...place,
  async view(visit) {
    const page = await place.view(visit);
    const [consumer, eventId = ""] = visit.id.split(":");
    if (!resident || consumer !== CONSUMER) return page;
    // The lookup may fail, because a dead letter may be a message that is no valid event. The page is then shown
    // without instructions.
    const eventHistory = await api(
      "GET",
      `/ops/events/${encodeURIComponent(eventId)}`,
    ).catch(() => ({}));
    return html`${await renderDemoGuide(eventHistory, true)} ${page}`;
  },
});
