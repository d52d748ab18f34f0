import type { Feature } from "../shell/feature.ts";

export const payments: Feature = {
  views: [{ path: "/payments/:id", load: () => import("./payment.tsx") }],
};
