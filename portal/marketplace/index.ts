import { BadgeCheck, Hammer, HandCoins, Handshake, Inbox, Store } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";
import type { Person } from "../shell/person.ts";
import { installed } from "../shell/services.ts";

const menu = texts("menu/marketplace");

const isForProviders = ({ isProvider }: Person): boolean => isProvider;

export const marketplace: Feature = {
  views: [
    {
      path: "/services",
      load: () => import("./services/catalogue.tsx"),
      needsBuilding: true,
    },
    { path: "/services/new", load: () => import("./services/edit.tsx") },
    { path: "/services/:id", load: () => import("./services/service.tsx") },
    { path: "/services/:id/edit", load: () => import("./services/edit.tsx") },
    {
      path: "/providers",
      load: () => import("./providers/manage-providers.tsx"),
      needsBuilding: true,
    },
    { path: "/providers/:id", load: () => import("./providers/provider.tsx") },
    { path: "/provider", load: () => import("./providers/own-profile.tsx") },
    { path: "/provider/edit", load: () => import("./providers/edit.tsx") },
    { path: "/quotes", load: () => import("./quotes/quotes.tsx") },
    {
      path: "/quotes/new",
      load: () => import("./quotes/request-quotes.tsx"),
      needsBuilding: true,
    },
    {
      path: "/quotes/:id",
      recordRoute: "/quotes/{id}",
      load: () => import("./quotes/quote.tsx"),
    },
    { path: "/quotes/:id/offer", load: () => import("./quotes/make-offer.tsx") },
    { path: "/jobs", load: () => import("./jobs/jobs.tsx") },
    {
      path: "/jobs/:id",
      recordRoute: "/jobs/{id}",
      load: () => import("./jobs/job.tsx"),
    },
    { path: "/earnings", load: () => import("./earnings/earnings.tsx") },
  ],
  menu: [
    {
      path: "/services",
      icon: Handshake,
      text: () => menu.services,
      group: "home",
      isVisible: ({ isResident, isStaff }) => isResident || isStaff,
    },
    {
      path: "/providers",
      icon: BadgeCheck,
      text: () => menu.providers,
      group: "office",
      isVisible: ({ isManager }) => isManager,
    },
    {
      path: "/quotes",
      icon: Inbox,
      text: () => menu.requests,
      group: "provider",
      tabOrder: 2,
      isVisible: isForProviders,
    },
    {
      path: "/jobs",
      icon: Hammer,
      text: () => menu.jobs,
      group: "provider",
      tabOrder: 3,
      isVisible: isForProviders,
    },
    {
      path: "/provider",
      icon: Store,
      text: () => menu.profile,
      group: "provider",
      isVisible: isForProviders,
    },
    {
      path: "/earnings",
      icon: HandCoins,
      text: () => menu.earnings,
      group: "provider",
      isVisible: (person) => installed.billing && isForProviders(person),
    },
    {
      path: "/provider",
      icon: Store,
      text: () => menu.apply,
      group: "me",
      isVisible: ({ isProvider, isManager }) => !isProvider && !isManager,
    },
  ],
};
