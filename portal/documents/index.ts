import { FileText } from "lucide-preact";
import { words } from "../language/language.ts";
import type { Feature } from "../shell/feature.ts";

const menu = words({ documents: ["Documents", "Dokumente", "Документи"] });

export const documents: Feature = {
  views: [
    { path: "/documents", load: () => import("./list.tsx"), inBuilding: true },
    { path: "/documents/:id", load: () => import("./document.tsx") },
  ],
  menu: [
    {
      path: "/documents",
      icon: FileText,
      text: () => menu.documents,
      group: "home",
      isFor: ({ isResident, isStaff }) => isResident || isStaff,
    },
  ],
};
