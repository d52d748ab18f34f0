import { ReceiptText } from "lucide-preact";
import { texts } from "../language/texts.ts";
import type { Feature } from "../shell/feature.ts";

const menu = texts("menu/invoices");

export const invoices: Feature = {
  views: [
    { path: "/invoices", load: () => import("./list.tsx") },
    { path: "/invoices/statement", load: () => import("./own-statement.tsx") },
    {
      path: "/invoices/:id",
      recordRoute: "/invoices/{id}",
      load: () => import("./invoice.tsx"),
    },
  ],
  menu: [
    {
      path: "/invoices",
      icon: ReceiptText,
      text: () => menu.invoices,
      group: "home",
      // Users without any role see this menu entry too, because a former resident may still owe money.
      isVisible: ({ isResident, isStaff, isProvider }) =>
        isResident || !(isStaff || isProvider),
    },
  ],
};
