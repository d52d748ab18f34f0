/** All permitted changes of status, shown in docs/contributors/domains/things.md. */
import { stateMachine } from "#shared/states";

export const thingStates = stateMachine(["open"], {
  open: ["done"],
  done: [],
});
