import { MessageCircle } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const t = texts("menu/messages");

export const messages: Feature = {
  views: [
    { path: "/conversations", load: () => import("./list.tsx"), inBuilding: true },
    { path: "/conversations/new", load: () => import("./begin.tsx"), inBuilding: true },
    {
      path: "/conversations/:id",
      record: "/conversations/{id}",
      load: () => import("./conversation.tsx"),
    },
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
