import { ListChecks } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const menu = texts("menu/setup");

export const setup: Feature = {
  views: [{ path: "/setup", load: () => import("./setup.tsx"), needsBuilding: true }],
  menu: [
    {
      path: "/setup",
      icon: ListChecks,
      text: () => menu.setup,
      group: "office",
      isVisible: ({ isManager }) => isManager,
    },
  ],
};
