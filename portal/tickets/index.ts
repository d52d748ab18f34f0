import { Wrench } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const t = texts("menu/tickets");

export const tickets: Feature = {
  views: [
    { path: "/tickets", load: () => import("./list.tsx") },
    { path: "/tickets/new", load: () => import("./report.tsx"), needsBuilding: true },
    {
      path: "/tickets/:id",
      recordRoute: "/tickets/{id}",
      load: () => import("./ticket.tsx"),
    },
  ],
  menu: [
    {
      path: "/tickets",
      icon: Wrench,
      text: () => t.tickets,
      group: "home",
      tabOrder: 3,
      isVisible: ({ isResident }) => isResident,
    },
  ],
};
