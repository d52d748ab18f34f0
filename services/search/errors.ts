import { conflict } from "#backbone/basics";

export const RebuildRunningError = conflict(
  "REBUILD_RUNNING",
  "The index is already being rebuilt.",
);
