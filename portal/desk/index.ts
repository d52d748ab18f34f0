import { Inbox } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";
import { worksIn } from "../shell/person.ts";

const t = texts("menu/desk");

export const desk: Feature = {
  views: [
    { path: "/desk", load: () => import("./desk.tsx"), needsBuilding: true },
    { path: "/desk/new", load: () => import("./record.tsx"), needsBuilding: true },
  ],
  menu: [
    {
      path: "/desk",
      icon: Inbox,
      text: () => t.desk,
      group: "office",
      tabOrder: 2,
      isVisible: ({ me, buildings }) => buildings.some(({ id }) => worksIn(me, id)),
    },
  ],
};
