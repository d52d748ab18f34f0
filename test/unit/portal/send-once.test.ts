/** Tests the states of a submission in the portal, and that each of its requests takes effect once. */
import { afterEach, beforeEach, expect, it, jest } from "@jest/globals";

let storage: Map<string, string>;
globalThis.sessionStorage = {
  getItem: (key) => storage.get(key) ?? null,
  setItem: (key, text) => storage.set(key, text),
  removeItem: (key) => storage.delete(key),
};

let portal = {};
/** Loads the modules anew, so that only what they have stored is left. */
async function reload() {
  jest.resetModules();
  portal = {
    ...(await import("../../../portal/api/problem.ts")),
    ...(await import("../../../portal/api/submissions.ts")),
    ...(await import("../../../portal/api/runs.ts")),
    ...(await import("../../../portal/api/send-once.ts")),
  };
}

/** The bodies of the requests that the server has executed, by their paths and keys. */
let executed: Map<string, unknown>;
/** What happens to the next requests: they are `lost`, their response is `dropped`, or they get a status and a code. */
let fates: unknown[];
const effects = () => [...executed.values()];

async function transport({ path, input: { body } }, key, isLookup) {
  const fate = fates.shift();
  const fail = (status, code?) => Promise.reject(new portal.ApiError(status, { code }));
  if (fate === "lost") return fail(0);
  if (Array.isArray(fate)) return fail(...fate);
  const isReplayed = executed.has(path + key);
  if (isLookup && !isReplayed) return fail(409, "CONFLICT");
  if (!isReplayed) executed.set(path + key, body);
  if (fate === "dropped") return fail(0);
  const data = executed.get(path + key);
  return JSON.stringify(data) === JSON.stringify(body)
    ? { data, isReplayed }
    : fail(422, "IDEMPOTENCY_KEY_REUSED");
}

const post = (body, more = {}) =>
  portal.sendOnce({ method: "post", path: "/a", input: { body }, ...more }, transport);
const state = () => portal.getState(portal.openSubmission("draft"));
/** Returns "sent", "repeated", the reason why the submission has stopped, or the error's status. */
const submit = (work, options = {}, submission = portal.openSubmission("draft")) =>
  portal.runSubmission(submission, work, options).then(
    (hadArrived) => (hadArrived ? "repeated" : "sent"),
    (error) => error.reason ?? error.status ?? Promise.reject(error),
  );
function send(body, fate?, options?) {
  fates = [fate];
  return submit(() => post(body), options);
}
const press = (body) => submit(() => post(body), {}, portal.openSubmission());

beforeEach(async () => {
  [storage, executed, fates] = [new Map(), new Map(), []];
  await reload();
});
afterEach(() => void jest.useRealTimers());

it.each([
  [[422, "INVALID_INPUT"], "unsent"],
  [[503, "OVERLOADED"], "unsent"],
  [[409, "IDEMPOTENCY_KEY_IN_USE"], "unknown"],
  [[503, "COMMIT_UNKNOWN"], "unknown"],
  [[502], "unknown"],
  ["lost", "unknown"],
])("after %j, a submission is %s, also after a reload", async (fate, expected) => {
  await send("Hello", fate);
  await reload();
  expect(state()).toBe(expected);
});

it("a rejection leaves the outcome unknown if an earlier attempt may have arrived", async () => {
  await send("Hello", "dropped");
  expect(await send("", [422, "INVALID_INPUT"])).toBe(422);
  expect(state()).toBe("unknown");
  expect(await send("Hello")).toBe("repeated");
  expect(effects()).toEqual(["Hello"]);
});

it.each(["SHOWN_ONCE", "ERASED"])("a response that is %s means arrived", async (code) => {
  expect(await send("Hello", [409, `IDEMPOTENCY_ANSWER_${code}`])).toBe("arrived");
});

it("the same text is sent again once the first submission has ended", async () => {
  await send("Thanks!", "dropped");
  await send("Thanks!");
  expect(await send("Thanks!")).toBe("sent");
  expect(effects()).toEqual(["Thanks!", "Thanks!"]);
});

it("an edit is stored if nothing had arrived", async () => {
  await send("Hello", "lost");
  expect(await send("Hello.")).toBe("sent");
  expect(effects()).toEqual(["Hello."]);
});

it.each([
  ["keep", ["Two"]],
  ["new", ["Two", "Three"]],
])("an edit of what has arrived waits for the choice %s", async (choice, expected) => {
  await send("One", "lost");
  await send("Two", "dropped");
  expect([await send("Three"), await send("Three")]).toEqual(["edited", "edited"]);
  await reload();
  expect(state()).toBe("edited");
  expect(await send("Three", undefined, { choice })).toBe("sent");
  expect(effects()).toEqual(expected);
});

it.each([
  ["lost", "sent", ["To one flat"]],
  ["dropped", "edited", ["To all"]],
])(
  "an edit with another route never executes the request that was %s",
  async (fate, outcome, expected) => {
    await send("To all", fate);
    expect(await submit(() => post("To one flat", { path: "/b" }))).toBe(outcome);
    expect(effects()).toEqual(expected);
  },
);

it.each(["/a", "/b"])(
  "an urgent edit to %s is sent at once, and only once",
  async (path) => {
    const amend = { isUrgent: async () => true, send: () => post("Gas", { path }) };
    const edit = () => submit(() => post("Hello Gas", { path, amend }));
    await send("Hello", "dropped");
    fates = path === "/a" ? [undefined, undefined, "dropped"] : [undefined, "dropped"];
    expect(await edit()).toBe(0);
    await reload();
    expect(await edit()).toBe("repeated");
    expect(effects()).toEqual(["Hello", "Gas"]);
  },
);

it("each part has its own key, also if parts are added and removed", async () => {
  const sendParts = (...parts) =>
    submit(async () => {
      for (const part of parts) await post(part, { part });
    });
  fates = [undefined, "dropped"];
  await sendParts("a", "b");
  await reload();
  await sendParts("c", "b");
  expect(effects()).toEqual(["a", "b", "c"]);
});

it("two submissions that run at the same time keep their requests apart", async () => {
  const upload = Promise.withResolvers();
  const slow = submit(async () => post(await portal.waitInRun(upload.promise)));
  const other = portal.openSubmission("other");
  fates = [undefined, "dropped"];
  await submit(() => post("Quick"), {}, other);
  upload.resolve("Slow");
  await slow;
  expect([state(), portal.getState(other)]).toEqual(["unknown", "unsent"]);
});

it("a button keeps its key through a reload, but not after the user has left the view", async () => {
  portal.noteView("/app/rooms/1");
  fates = ["dropped", "dropped"];
  await press("10:00");
  await reload();
  portal.noteView("/app/rooms/1");
  await press("10:00");
  expect(effects()).toEqual(["10:00"]);
  portal.noteView("/app/bookings");
  expect(await press("10:00")).toBe("sent");
  expect(effects()).toEqual(["10:00", "10:00"]);
});

it("a submission is not repeated after a day until the user has been warned", async () => {
  await send("Hello", "lost");
  jest.useFakeTimers({ now: Date.now() + 86_400_000 });
  expect([state(), await send("Hello"), effects()]).toEqual(["expired", "expired", []]);
  expect(await send("Hello", undefined, { isWarned: true })).toBe("sent");
});

it.each([
  [["lost", [404]], "sent"],
  [[[404], [404]], 404],
])("a deletion that gets %j ends as %s", async (responses, expected) => {
  const remove = () => submit(() => post(undefined, { method: "delete" }));
  fates = responses;
  await remove();
  expect(await remove()).toBe(expected);
});

it("a request with a password keeps its key, but nothing of its content is stored", async () => {
  const body = { password: "correct horse" };
  await send(body, "dropped", { getSnapshot: () => "typed code" });
  expect([...storage.values()].join()).not.toMatch(/horse|typed/);
  await reload();
  expect(await send(body)).toBe("repeated");
});
