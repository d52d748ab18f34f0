import type { Feature } from "../shell/feature.ts";

export const help: Feature = {
  views: [{ path: "/help", load: () => import("./help.tsx") }],
};
