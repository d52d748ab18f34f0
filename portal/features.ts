/** All features, in the order of the menu. */
import { documents } from "./documents/index.ts";
import { rooms } from "./rooms/index.ts";
import { search } from "./search/index.ts";
import { settings } from "./settings/index.ts";
import type { Feature } from "./shell/feature.ts";

export const features: readonly Feature[] = [rooms, documents, search, settings];
