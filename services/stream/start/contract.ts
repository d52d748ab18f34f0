/** Declares the actions that gather an app's first view from other services. */
import { action } from "#shared/contract";
import { StartSchema, UnreadSchema } from "./schemas.ts";

export const startActions = {
  unread: action({
    summary:
      "Count the caller's unread notifications (up to 999), messages and conversations",
    access: "user",
    params: {},
    result: UnreadSchema,
    rest: { method: "GET", path: "/unread" },
  }),
  start: action({
    summary:
      "Summarise what is new for the caller and what waits for them, for the first view of an app",
    access: "user",
    params: {},
    result: StartSchema,
    rest: { method: "GET", path: "/start" },
  }),
};
