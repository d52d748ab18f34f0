/** Operators' part of the service. */
import { onSaga } from "./on-saga.ts";

export const ops = {
  handlers: { ...onSaga },
};
