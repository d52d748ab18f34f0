import { House } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const t = texts("menu/start");

export const start: Feature = {
  views: [{ path: "/", load: () => import("./start.tsx") }],
  menu: [{ path: "/", icon: House, text: () => t.start, group: "top", tabOrder: 1 }],
};
