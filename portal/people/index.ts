import { Building2, Users } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const menu = texts("menu/people");

export const people: Feature = {
  views: [
    { path: "/people", load: () => import("./flats.tsx"), needsBuilding: true },
    { path: "/people/claims", load: () => import("./claims.tsx"), needsBuilding: true },
    { path: "/people/staff", load: () => import("./staff.tsx"), needsBuilding: true },
    {
      path: "/people/removed",
      load: () => import("./removed-flats.tsx"),
      needsBuilding: true,
    },
    { path: "/people/import", load: () => import("./import.tsx"), needsBuilding: true },
    { path: "/people/:buildingId/:unitId", load: () => import("./flat.tsx") },
    {
      path: "/residencies/:id",
      recordRoute: "/residencies/{id}",
      load: () => import("./residency.tsx"),
    },
    { path: "/buildings", load: () => import("./building.tsx"), needsBuilding: true },
    { path: "/buildings/:id", load: () => import("./building.tsx") },
    { path: "/claim", load: () => import("./claim.tsx") },
  ],
  menu: [
    {
      path: "/buildings",
      icon: Building2,
      text: () => menu.building,
      group: "home",
      isVisible: ({ isResident, isStaff }) => isResident || isStaff,
    },
    {
      path: "/people",
      icon: Users,
      text: () => menu.people,
      group: "office",
      isVisible: ({ isManager }) => isManager,
    },
  ],
};
