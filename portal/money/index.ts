import { Landmark } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const menu = texts("menu/money");

export const money: Feature = {
  views: [
    { path: "/money", load: () => import("./month.tsx"), needsBuilding: true },
    { path: "/money/fees", load: () => import("./fees/fees.tsx"), needsBuilding: true },
    {
      path: "/money/fees/import",
      load: () => import("./fees/charges.tsx"),
      needsBuilding: true,
    },
    {
      path: "/money/plans/:id",
      recordRoute: "/charge-plans/{id}",
      load: () => import("./fees/plan.tsx"),
    },
    {
      path: "/money/plans/:id/import",
      recordRoute: "/charge-plans/{id}",
      load: () => import("./sheets/unit-amounts.tsx"),
    },
    {
      path: "/money/opening-balances",
      load: () => import("./sheets/opening-balances.tsx"),
      needsBuilding: true,
    },
    {
      path: "/money/runs/:id",
      recordRoute: "/charge-runs/{id}",
      load: () => import("./fees/run.tsx"),
    },
    {
      path: "/money/bank",
      load: () => import("./bank/statements.tsx"),
      needsBuilding: true,
    },
    {
      path: "/money/transfers",
      load: () => import("./bank/transfers.tsx"),
      needsBuilding: true,
    },
    {
      path: "/money/payers",
      load: () => import("./payers/payers.tsx"),
      needsBuilding: true,
    },
    {
      path: "/money/payers/:id",
      recordRoute: "/payer-accounts/{id}",
      load: () => import("./payers/account.tsx"),
    },
    {
      path: "/money/invoices",
      load: () => import("./invoices/invoices.tsx"),
      needsBuilding: true,
    },
    {
      path: "/money/invoices/new",
      load: () => import("./invoices/write.tsx"),
      needsBuilding: true,
    },
    {
      path: "/money/providers",
      load: () => import("./providers/providers.tsx"),
      needsBuilding: true,
    },
    {
      path: "/money/debtors",
      load: () => import("./books/debtors.tsx"),
      needsBuilding: true,
    },
    {
      path: "/money/books",
      load: () => import("./books/books.tsx"),
      needsBuilding: true,
    },
    {
      path: "/money/settings",
      load: () => import("./settings/settings.tsx"),
      needsBuilding: true,
    },
  ],
  menu: [
    {
      path: "/money",
      icon: Landmark,
      text: () => menu.money,
      group: "office",
      isVisible: ({ isManager }) => isManager,
    },
  ],
};
