import { conflict } from "#backbone/basics";

export const BuildingRetiredError = conflict(
  "BUILDING_RETIRED",
  "This building is retired and read-only. An administrator can restore it.",
);
