import { CalendarDays } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const menu = texts("menu/rooms");

export const rooms: Feature = {
  views: [
    { path: "/rooms", load: () => import("./rooms.tsx"), needsBuilding: true },
    { path: "/rooms/new", load: () => import("./edit-room.tsx"), needsBuilding: true },
    { path: "/rooms/week", load: () => import("./week.tsx"), needsBuilding: true },
    {
      path: "/rooms/:id",
      recordRoute: "/resources/{id}",
      load: () => import("./room.tsx"),
    },
    {
      path: "/rooms/:id/edit",
      recordRoute: "/resources/{id}",
      load: () => import("./edit-room.tsx"),
      needsBuilding: true,
    },
    { path: "/bookings", load: () => import("./bookings.tsx"), needsBuilding: true },
    {
      path: "/bookings/:id",
      recordRoute: "/bookings/{id}",
      load: () => import("./booking.tsx"),
    },
    {
      path: "/bookings/:id/move",
      recordRoute: "/bookings/{id}",
      load: () => import("./move.tsx"),
    },
    { path: "/booking-series/:id", load: () => import("./series.tsx") },
    { path: "/waiting/:id", load: () => import("./waiting.tsx") },
  ],
  menu: [
    {
      path: "/rooms",
      icon: CalendarDays,
      text: () => menu.rooms,
      group: "home",
      tabOrder: 6,
      isVisible: ({ isResident, isStaff }) => isResident || isStaff,
    },
  ],
};
