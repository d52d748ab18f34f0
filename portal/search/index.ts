import { Search } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";
import { installed } from "../shell/services.ts";

const menu = texts("menu/search");

export const search: Feature = {
  views: [{ path: "/search", load: () => import("./search.tsx"), needsBuilding: true }],
  menu: [
    {
      path: "/search",
      icon: Search,
      text: () => (installed.ai ? menu.search : menu.searchOnly),
      group: "home",
      isVisible: ({ isResident, isStaff }) => isResident || isStaff,
    },
  ],
};
