/** The allowed changes of status. The generated page docs/contributors/domains/things.md shows them as a diagram. */
import { stateMachine } from "#shared/states";

export const thingStates = stateMachine(["open"], {
  open: ["done"],
  done: [],
});
