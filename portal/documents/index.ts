import { FileText } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const menu = texts("menu/documents");

export const documents: Feature = {
  views: [
    { path: "/documents", load: () => import("./list.tsx"), inBuilding: true },
    {
      path: "/documents/:id",
      record: "/documents/{id}",
      load: () => import("./document.tsx"),
    },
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
