import { Bell } from "lucide-preact";
import { words } from "../language/language.ts";
import type { Feature } from "../shell/feature.ts";

const t = words({ title: ["Notifications", "Mitteilungen", "Сповіщення"] });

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
