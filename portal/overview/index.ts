import { ChartColumn } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const t = texts("menu/overview");

export const overview: Feature = {
  views: [
    { path: "/overview", load: () => import("./overview.tsx"), needsBuilding: true },
    {
      path: "/overview/receivables",
      load: () => import("./receivables.tsx"),
      needsBuilding: true,
    },
  ],
  menu: [
    {
      path: "/overview",
      icon: ChartColumn,
      text: () => t.overview,
      group: "office",
      tabOrder: 1.5,
      isVisible: ({ isManager }) => isManager,
    },
  ],
};
