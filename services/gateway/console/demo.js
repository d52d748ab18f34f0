/** What only the demo of `npm start` shows: a login without a password, and an event that fails. */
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

/** The consumer that greets, and fails. */
const CONSUMER = "notifications";

/** Only a developer's own browser is offered these accounts. @type {{ role: string, email: string, password: string }[]} */
const logins = await fetch("/app/demo.json")
  .then((response) => (response.ok ? response.json() : []))
  .catch(() => []);
const [observer, admin, resident] = ["observer", "admin", "resident"].map((role) =>
  logins.find((login) => login.role === role),
);

export async function logInToDemo() {
  // A login from an earlier demo on this address may have ended.
  if (isLoggedIn()) await api("GET", "/users/me").catch(() => {});
  if (observer && !isLoggedIn()) await logIn(observer.email, observer.password);
}

/** Publishes a greeting to a mistyped address, and opens its event. @type {import("./shell.js").View} */
async function sendFailingEvent() {
  if (admin && !mayChange()) {
    await logOut();
    await logIn(admin.email, admin.password);
  }
  const greet = resident?.email.replace(/\.com$/, ".con");
  const { eventId } = await command("/ops/checkups", { greet });
  // A reload or the back button must not send another one.
  location.replace(`#/events/${eventId}`);
  return html`<p class="hint">Sent.</p>`;
}

/** @type {import("./shell.js").Place[]} */
export const DEMO_PLACES =
  admin && resident
    ? [{ path: "/failing-event", title: "Send a failing event", view: sendFailingEvent }]
    : [];

/** What the event log has of an event's effects. @param {any} told */
async function describeEffects({ eventId, correlationId }) {
  const query = toQueryString({ correlationId, eventType: "notification.sent" });
  const { items } = await api("GET", `/ops/events${query}`);
  const caused = items.filter((/** @type {any} */ one) => one.causationId === eventId);
  if (caused.length === 0) return html`The event log has no effect of it yet.`;
  return html`Its effect: <a href="#/events/${caused[0].eventId}">${caused.length} notification${caused.length > 1 ? "s" : ""}</a>,
    which <strong>Resident</strong> sees in the <a href="/app/">portal</a>.`;
}

/** What happens now, and what to do next. @param {any} told the event's history @param {boolean} isAtLetter */
async function describeState(told, isAtLetter) {
  const { state, failures, deadLetter } = told.consumers.find(
    (/** @type {any} */ way) => way.service === CONSUMER,
  );
  const letter = html`<a href="#/dead-letters/${encodeURIComponent(deadLetter?.id)}">the dead letter</a>`;
  const history = html`<a href="#/events/${told.eventId}">its history</a>`;
  switch (state) {
    case "dead":
      return html`<strong>All five retries have failed, and nothing is lost.</strong>
        ${isAtLetter ? "Change" : html`Open ${letter}, change`} the address in the payload to <code>${resident?.email}</code>,
        press <strong>Save the change</strong>, and then <strong>Replay</strong>.`;
    case "replaying":
      return html`<strong>It has been replayed.</strong> If the address is still wrong, it is retried five times again.`;
    case "done":
      return html`<strong>Handled once, after ${failures.length} failed attempts.</strong>
        ${isAtLetter ? html`See its effect in ${history}.` : await describeEffects(told)}`;
    case "discarded":
      return html`<strong>It has been discarded.</strong> Restore ${letter} to go on.`;
    default:
      return html`<strong>This event greets a mistyped address, so its handler throws.</strong>
        It is retried at once, and after 1, 2, 4 and 8 s.`;
  }
}

/** Leads through the demo's failing event. @param {any} told the history of any event */
export async function guideToEvent(told, isAtLetter = false) {
  if (!resident || told.eventType !== "checkup.started" || !told.payload?.greet)
    return nothing;
  return html`<p class="tile" role="status">${await describeState(told, isAtLetter)}</p>`;
}

/** Adds that guide to the page of a dead letter. @param {import("./shell.js").Place} place @returns {import("./shell.js").Place} */
export const withGuide = (place) => ({
  ...place,
  async view(visit) {
    const page = await place.view(visit);
    const [consumer, eventId = ""] = visit.id.split(":");
    if (!resident || consumer !== CONSUMER) return page;
    // A letter may have no readable event.
    const told = await api("GET", `/ops/events/${encodeURIComponent(eventId)}`).catch(
      () => ({}),
    );
    return html`${await guideToEvent(told, true)} ${page}`;
  },
});
