import { Bell } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const t = texts("menu/notifications");

export const notifications: Feature = {
  views: [{ path: "/notifications", load: () => import("./list.tsx") }],
  menu: [
    {
      path: "/notifications",
      icon: Bell,
      text: () => t.title,
      group: "me",
      unread: "notifications",
    },
  ],
};
