/** Converts a stored silence (a temporary ban on writing) to a response, and adds the silenced member's name. */
import { viewOf } from "#shared/view";
import type { PeopleById } from "../people/people.ts";
import { SilenceSchema } from "./contract.ts";
import type { SilenceDoc } from "./limit-rules.ts";

export const viewSilence = (people: PeopleById) =>
  viewOf(SilenceSchema, ({ userId }: SilenceDoc) => ({
    name: people.get(userId)?.displayName ?? "",
  }));
