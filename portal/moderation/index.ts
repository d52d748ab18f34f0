import { ShieldCheck } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const t = texts("menu/moderation");

export const moderation: Feature = {
  views: [
    { path: "/moderation", load: () => import("./cases.tsx"), needsBuilding: true },
  ],
  menu: [
    {
      path: "/moderation",
      icon: ShieldCheck,
      text: () => t.moderation,
      group: "office",
      isVisible: ({ isManager }) => isManager,
    },
  ],
};
