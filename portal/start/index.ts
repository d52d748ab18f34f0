import { House } from "lucide-preact";
import { words } from "../language/language.ts";
import type { Feature } from "../shell/feature.ts";

const t = words({ start: ["Start", "Start", "Головна"] });

export const start: Feature = {
  views: [{ path: "/", load: () => import("./start.tsx") }],
  menu: [{ path: "/", icon: House, text: () => t.start, group: "home", tab: 1 }],
};
