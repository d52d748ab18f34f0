import { Newspaper } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const t = texts("menu/posts");

export const posts: Feature = {
  views: [
    { path: "/posts", load: () => import("./feed.tsx"), needsBuilding: true },
    { path: "/posts/new", load: () => import("./write.tsx"), needsBuilding: true },
    {
      path: "/posts/announce",
      load: () => import("./announce.tsx"),
      needsBuilding: true,
    },
    { path: "/posts/:id", recordRoute: "/posts/{id}", load: () => import("./post.tsx") },
    {
      path: "/posts/:id/notice",
      load: () => import("./notice.tsx"),
      recordRoute: "/posts/{id}",
    },
    {
      path: "/posts/:id/reach",
      load: () => import("./reach.tsx"),
      recordRoute: "/posts/{id}",
    },
  ],
  menu: [
    {
      path: "/posts",
      icon: Newspaper,
      text: () => t.posts,
      group: "home",
      tabOrder: 4,
      isVisible: ({ isResident, isStaff }) => isResident || isStaff,
    },
  ],
};
