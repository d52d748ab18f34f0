import { MessageCircle } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const t = texts("menu/messages");

export const messages: Feature = {
  views: [
    { path: "/conversations", load: () => import("./list.tsx"), needsBuilding: true },
    {
      path: "/conversations/new",
      load: () => import("./new-conversation.tsx"),
      needsBuilding: true,
    },
    {
      path: "/conversations/:id",
      recordRoute: "/conversations/{id}",
      load: () => import("./conversation.tsx"),
    },
  ],
  menu: [
    {
      path: "/conversations",
      icon: MessageCircle,
      text: () => t.messages,
      group: "home",
      tabOrder: 5,
      unread: "messages",
      isVisible: ({ building }) => building !== undefined,
    },
  ],
};
