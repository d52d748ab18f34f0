/**
 * The views that need no login. Merely opening one of them changes nothing, because mail scanners open every link in an
 * email.
 */
import type { Feature, View } from "../shell/feature.ts";

export const LOGIN: View = { path: "/login", load: () => import("./login.tsx") };

export const entrance: Feature = {
  views: [
    LOGIN,
    { path: "/register", load: () => import("./register.tsx") },
    { path: "/join", load: () => import("./join.tsx") },
    { path: "/forgot-password", load: () => import("./forgot-password.tsx") },
    { path: "/reset-password", load: () => import("./reset-password.tsx") },
    { path: "/verify-email", load: () => import("./verify-email.tsx") },
    { path: "/confirm-email", load: () => import("./confirm-email.tsx") },
  ],
};
