import { conflict } from "#backbone/basics";
import { legalText } from "#shared/states";
import { type ThingStatus, thingStates } from "./states.ts";

export const IllegalThingStepError = conflict(
  "ILLEGAL_THING_STEP",
  (from: ThingStatus, to: ThingStatus, legal: readonly ThingStatus[]) =>
    `The thing is ${from} and can't become ${to}; ${legalText(thingStates, from, legal)}.`,
  (_from, _to, legal) => ({ legal }),
);
