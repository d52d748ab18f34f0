import { FileText } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const menu = texts("menu/documents");

export const documents: Feature = {
  views: [
    { path: "/documents", load: () => import("./list.tsx"), needsBuilding: true },
    {
      path: "/documents/:id",
      recordRoute: "/documents/{id}",
      load: () => import("./document.tsx"),
    },
  ],
  menu: [
    {
      path: "/documents",
      icon: FileText,
      text: () => menu.documents,
      group: "home",
      isVisible: ({ isResident, isStaff }) => isResident || isStaff,
    },
  ],
};
