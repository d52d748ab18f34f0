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
      inBuilding: true,
    },
    { path: "/services/new", load: () => import("./services/edit.tsx") },
    { path: "/services/:id", load: () => import("./services/service.tsx") },
    { path: "/services/:id/edit", load: () => import("./services/edit.tsx") },
    {
      path: "/providers",
      load: () => import("./providers/office.tsx"),
      inBuilding: true,
    },
    { path: "/providers/:id", load: () => import("./providers/provider.tsx") },
    { path: "/provider", load: () => import("./providers/own.tsx") },
    { path: "/provider/edit", load: () => import("./providers/edit.tsx") },
    { path: "/quotes", load: () => import("./quotes/quotes.tsx") },
    { path: "/quotes/new", load: () => import("./quotes/ask.tsx"), inBuilding: true },
    {
      path: "/quotes/:id",
      record: "/quotes/{id}",
      load: () => import("./quotes/quote.tsx"),
    },
    { path: "/quotes/:id/offer", load: () => import("./quotes/make-offer.tsx") },
    { path: "/jobs", load: () => import("./jobs/jobs.tsx") },
    { path: "/jobs/:id", record: "/jobs/{id}", load: () => import("./jobs/job.tsx") },
    { path: "/earnings", load: () => import("./earnings/earnings.tsx") },
  ],
  menu: [
    {
      path: "/services",
      icon: Handshake,
      text: () => menu.services,
      group: "home",
      isFor: ({ isResident, isStaff }) => isResident || isStaff,
    },
    {
      path: "/providers",
      icon: BadgeCheck,
      text: () => menu.providers,
      group: "office",
      isFor: ({ isManager }) => isManager,
    },
    {
      path: "/quotes",
      icon: Inbox,
      text: () => menu.requests,
      group: "provider",
      tab: 2,
      isFor: isForProviders,
    },
    {
      path: "/jobs",
      icon: Hammer,
      text: () => menu.jobs,
      group: "provider",
      tab: 3,
      isFor: isForProviders,
    },
    {
      path: "/provider",
      icon: Store,
      text: () => menu.profile,
      group: "provider",
      isFor: isForProviders,
    },
    {
      path: "/earnings",
      icon: HandCoins,
      text: () => menu.earnings,
      group: "provider",
      isFor: (person) => installed.billing && isForProviders(person),
    },
    {
      path: "/provider",
      icon: Store,
      text: () => menu.apply,
      group: "me",
      isFor: ({ isProvider, isManager }) => !isProvider && !isManager,
    },
  ],
};
