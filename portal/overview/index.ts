import { ChartColumn } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const t = texts("menu/overview");

export const overview: Feature = {
  views: [
    { path: "/overview", load: () => import("./overview.tsx"), inBuilding: true },
    {
      path: "/overview/receivables",
      load: () => import("./receivables.tsx"),
      inBuilding: true,
    },
  ],
  menu: [
    {
      path: "/overview",
      icon: ChartColumn,
      text: () => t.overview,
      group: "office",
      tab: 1.5,
      isFor: ({ isManager }) => isManager,
    },
  ],
};
