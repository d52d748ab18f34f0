import { Landmark } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const menu = texts("menu/money");

export const money: Feature = {
  views: [
    { path: "/money", load: () => import("./month.tsx"), inBuilding: true },
    { path: "/money/fees", load: () => import("./fees/fees.tsx"), inBuilding: true },
    {
      path: "/money/fees/import",
      load: () => import("./fees/charges.tsx"),
      inBuilding: true,
    },
    {
      path: "/money/plans/:id",
      record: "/charge-plans/{id}",
      load: () => import("./fees/plan.tsx"),
    },
    {
      path: "/money/plans/:id/import",
      record: "/charge-plans/{id}",
      load: () => import("./sheets/unit-amounts.tsx"),
    },
    {
      path: "/money/opening-balances",
      load: () => import("./sheets/opening-balances.tsx"),
      inBuilding: true,
    },
    {
      path: "/money/runs/:id",
      record: "/charge-runs/{id}",
      load: () => import("./fees/run.tsx"),
    },
    {
      path: "/money/bank",
      load: () => import("./bank/statements.tsx"),
      inBuilding: true,
    },
    {
      path: "/money/transfers",
      load: () => import("./bank/transfers.tsx"),
      inBuilding: true,
    },
    {
      path: "/money/payers",
      load: () => import("./payers/payers.tsx"),
      inBuilding: true,
    },
    {
      path: "/money/payers/:id",
      record: "/payer-accounts/{id}",
      load: () => import("./payers/account.tsx"),
    },
    {
      path: "/money/invoices",
      load: () => import("./invoices/invoices.tsx"),
      inBuilding: true,
    },
    {
      path: "/money/invoices/new",
      load: () => import("./invoices/write.tsx"),
      inBuilding: true,
    },
    {
      path: "/money/providers",
      load: () => import("./providers/providers.tsx"),
      inBuilding: true,
    },
    {
      path: "/money/debtors",
      load: () => import("./books/debtors.tsx"),
      inBuilding: true,
    },
    { path: "/money/books", load: () => import("./books/books.tsx"), inBuilding: true },
    {
      path: "/money/settings",
      load: () => import("./settings/settings.tsx"),
      inBuilding: true,
    },
  ],
  menu: [
    {
      path: "/money",
      icon: Landmark,
      text: () => menu.money,
      group: "office",
      isFor: ({ isManager }) => isManager,
    },
  ],
};
