import type { Feature } from "../shell/feature.ts";

export const incidents: Feature = {
  views: [
    { path: "/incidents", load: () => import("./list.tsx"), needsBuilding: true },
    {
      path: "/incidents/:id",
      recordRoute: "/incidents/{id}",
      load: () => import("./incident.tsx"),
    },
  ],
};
