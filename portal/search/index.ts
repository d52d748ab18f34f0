import { Search } from "lucide-preact";
import { words } from "../language/language.ts";
import type { Feature } from "../shell/feature.ts";

const menu = words({
  search: ["Search and ask", "Suchen und fragen", "Пошук і запитання"],
});

export const search: Feature = {
  views: [{ path: "/search", load: () => import("./search.tsx"), inBuilding: true }],
  menu: [
    {
      path: "/search",
      icon: Search,
      text: () => menu.search,
      group: "home",
      isFor: ({ isResident, isStaff }) => isResident || isStaff,
    },
  ],
};
