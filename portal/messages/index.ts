import { MessageCircle } from "lucide-preact";
import { words } from "../language/language.ts";
import type { Feature } from "../shell/feature.ts";

const t = words({ messages: ["Messages", "Nachrichten", "Розмови"] });

export const messages: Feature = {
  views: [
    { path: "/conversations", load: () => import("./list.tsx"), inBuilding: true },
    { path: "/conversations/new", load: () => import("./begin.tsx"), inBuilding: true },
    { path: "/conversations/:id", load: () => import("./conversation.tsx") },
  ],
  menu: [
    {
      path: "/conversations",
      icon: MessageCircle,
      text: () => t.messages,
      group: "home",
      tab: 5,
      unread: "messages",
      isFor: ({ building }) => building !== undefined,
    },
  ],
};
