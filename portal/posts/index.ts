import { Newspaper } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const t = texts("menu/posts");

export const posts: Feature = {
  views: [
    { path: "/posts", load: () => import("./feed.tsx"), inBuilding: true },
    { path: "/posts/new", load: () => import("./write.tsx"), inBuilding: true },
    { path: "/posts/announce", load: () => import("./announce.tsx"), inBuilding: true },
    { path: "/posts/:id", record: "/posts/{id}", load: () => import("./post.tsx") },
    {
      path: "/posts/:id/notice",
      load: () => import("./notice.tsx"),
      record: "/posts/{id}",
    },
    {
      path: "/posts/:id/reach",
      load: () => import("./reach.tsx"),
      record: "/posts/{id}",
    },
  ],
  menu: [
    {
      path: "/posts",
      icon: Newspaper,
      text: () => t.posts,
      group: "home",
      tab: 4,
      isFor: ({ isResident, isStaff }) => isResident || isStaff,
    },
  ],
};
