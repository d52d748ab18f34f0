/** All features, in the order of the menu. */
import type { Feature } from "./shell/feature.ts";

export const features: readonly Feature[] = [];
