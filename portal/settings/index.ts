import { Settings } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const menu = texts("menu/settings");

export const settings: Feature = {
  views: [
    { path: "/settings", load: () => import("./profile.tsx") },
    { path: "/settings/notifications", load: () => import("./notifications.tsx") },
    { path: "/settings/security", load: () => import("./security.tsx") },
  ],
  menu: [{ path: "/settings", icon: Settings, text: () => menu.settings, group: "me" }],
};
