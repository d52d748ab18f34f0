import { ShieldCheck } from "lucide-preact";
import { words } from "../language/language.ts";
import type { Feature } from "../shell/feature.ts";

const t = words({ moderation: ["Moderation", "Moderation", "Модерація"] });

export const moderation: Feature = {
  views: [{ path: "/moderation", load: () => import("./cases.tsx"), inBuilding: true }],
  menu: [
    {
      path: "/moderation",
      icon: ShieldCheck,
      text: () => t.moderation,
      group: "office",
      isFor: ({ isManager }) => isManager,
    },
  ],
};
