import { Building, Server, UserCog } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";
import { isAdmin } from "../shell/person.ts";

const menu = texts("menu/admin");

export const admin: Feature = {
  views: [
    { path: "/admin/buildings", load: () => import("./buildings.tsx") },
    { path: "/admin/buildings/new", load: () => import("./new-building.tsx") },
    { path: "/admin/server", load: () => import("./server.tsx") },
    { path: "/admin/users", load: () => import("./users.tsx") },
    { path: "/admin/users/:id", load: () => import("./user.tsx") },
  ],
  menu: [
    {
      path: "/admin/buildings",
      icon: Building,
      text: () => menu.buildings,
      group: "office",
      isVisible: ({ me }) => isAdmin(me),
    },
    {
      path: "/admin/users",
      icon: UserCog,
      text: () => menu.users,
      group: "office",
      isVisible: ({ me }) => isAdmin(me),
    },
    {
      path: "/admin/server",
      icon: Server,
      text: () => menu.server,
      group: "office",
      isVisible: ({ me }) => isAdmin(me),
    },
  ],
};
