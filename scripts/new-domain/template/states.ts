/** The allowed changes of status. The generated page docs/contributors/domains/things.md shows them as a diagram. */
import { type StateOf, stateMachine } from "#shared/states";

export const thingStates = stateMachine(["open"], {
  open: ["done"],
  done: [],
});

export type ThingStatus = StateOf<typeof thingStates>;
