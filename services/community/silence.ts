/** Converts a silence to its result. */
import { viewOf } from "#shared/view";
import { SilenceSchema } from "./contract-silence.ts";
import type { Directory } from "./people.ts";
import type { SilenceDoc } from "./voice.ts";

export const viewSilence = (people: Directory) =>
  viewOf(SilenceSchema, ({ userId }: SilenceDoc) => ({
    name: people.get(userId)?.displayName ?? "",
  }));
