import { CalendarDays } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const menu = texts("menu/rooms");

export const rooms: Feature = {
  views: [
    { path: "/rooms", load: () => import("./rooms.tsx"), inBuilding: true },
    { path: "/rooms/new", load: () => import("./set-up.tsx"), inBuilding: true },
    { path: "/rooms/week", load: () => import("./week.tsx"), inBuilding: true },
    { path: "/rooms/:id", record: "/resources/{id}", load: () => import("./room.tsx") },
    {
      path: "/rooms/:id/edit",
      record: "/resources/{id}",
      load: () => import("./set-up.tsx"),
      inBuilding: true,
    },
    { path: "/bookings", load: () => import("./bookings.tsx"), inBuilding: true },
    {
      path: "/bookings/:id",
      record: "/bookings/{id}",
      load: () => import("./booking.tsx"),
    },
    {
      path: "/bookings/:id/move",
      record: "/bookings/{id}",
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
      tab: 6,
      isFor: ({ isResident, isStaff }) => isResident || isStaff,
    },
  ],
};
