/** Converts a silence to its result. */
import { viewOf } from "#shared/view";
import type { Directory } from "../people/people.ts";
import { SilenceSchema } from "./contract.ts";
import type { SilenceDoc } from "./voice.ts";

export const viewSilence = (people: Directory) =>
  viewOf(SilenceSchema, ({ userId }: SilenceDoc) => ({
    name: people.get(userId)?.displayName ?? "",
  }));
