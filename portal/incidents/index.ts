import type { Feature } from "../shell/feature.ts";

export const incidents: Feature = {
  views: [
    { path: "/incidents", load: () => import("./list.tsx"), inBuilding: true },
    {
      path: "/incidents/:id",
      record: "/incidents/{id}",
      load: () => import("./incident.tsx"),
    },
  ],
};
